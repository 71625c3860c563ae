package io.landfall.bot.page.file;

import io.landfall.bot.state.file.FailureKind;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.file.Verdict;
import io.landfall.bot.state.file.WaitReason;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.history.FileStatus;
import java.util.List;

/** An action that ends the need for attention of a file. */
public enum Remedy {
    ANSWER(Way.LINK, "/files/{key}", true),
    CORRECT_ROWS(Way.LINK, "/rejects/{dataset}/{id}", true),
    REVIEW_PROPOSAL(Way.LINK, "/datasets/{dataset}", true),
    CHOOSE_DATASET(Way.LINK, "/files/{key}", true),
    OTHER_PROPOSALS(Way.LINK, "/datasets", false),
    SHOW_SHEET(Way.LINK, "/files/{key}/sheet", true),
    EDIT_CONTRACT(Way.LINK, "/datasets/{dataset}/edit", false),
    FREE_SPACE(Way.LINK, "/datasets/{dataset}/files?show=stored", false),
    REINSTATE(Way.COMMAND, "/datasets/{dataset}/versions/{other}/reinstate", false),
    INCLUDE(Way.COMMAND, "/files/{key}/include", true),
    CONFIRM(Way.COMMAND, "/files/{key}/confirm", true),
    REPROCESS(Way.COMMAND, "/files/{key}/reprocess", true),
    WITHDRAW(Way.COMMAND, "/files/{key}/withdraw", true),
    SEND_INSTEAD(Way.UPLOAD, "/files/{key}/instead", false),
    SEND_RENAMED(Way.UPLOAD, "/files/{key}/beside", false),
    SEND_BESIDE(Way.UPLOAD, "/files/{key}/beside", false);

    private final Way way;
    private final String address;
    private final boolean isOnFilePage;

    Remedy(Way way, String address, boolean isOnFilePage) {
        this.way = way;
        this.address = address;
        this.isOnFilePage = isOnFilePage;
    }

    /** What a click does. */
    public enum Way {
        LINK,
        COMMAND,
        UPLOAD
    }

    /** Those of a file, the likeliest first. */
    public static List<Remedy> of(FileView file) {
        List<Remedy> all = file.known()
                .status()
                .map(status -> of(file, status))
                .or(() -> file.known().waitReason().map(Remedy::ofWaiting))
                .orElse(List.of());
        return all.stream()
                .filter(remedy -> remedy.way != Way.UPLOAD || !file.file().wasCollected())
                .filter(remedy -> remedy != SHOW_SHEET || file.known().hasSheet())
                .toList();
    }

    private static List<Remedy> of(FileView file, FileStatus status) {
        boolean hasRejects = file.rows().quarantined() > 0;
        return switch (status) {
            case WAITS -> List.of(ANSWER);
            case AMBER ->
                file.known().doubt().isPresent()
                        ? List.of(ANSWER)
                        : hasRejects ? List.of(CONFIRM, CORRECT_ROWS, WITHDRAW) : List.of(CONFIRM, WITHDRAW);
            case COUNTS -> ofCounting(file, hasRejects);
            case FAILED -> ofFailed(file);
            case COPY_OF_WITHDRAWN -> file.other().isPresent() ? List.of(REINSTATE, WITHDRAW) : List.of(WITHDRAW);
            case COPY, RENAMED, REPLACED, LEFT_OUT, WITHDRAWN, EXPIRED, CORRECTION -> List.of();
        };
    }

    private static List<Remedy> ofFailed(FileView file) {
        if (file.hasTooManyRejects()) {
            return List.of(CORRECT_ROWS, SHOW_SHEET, SEND_INSTEAD, EDIT_CONTRACT);
        }
        if (file.known().failedAs(FailureKind.NO_DATE)) {
            return List.of(SEND_RENAMED, SHOW_SHEET, SEND_INSTEAD, EDIT_CONTRACT);
        }
        return file.known().hasNoDataset()
                ? List.of(SEND_INSTEAD)
                : List.of(SEND_INSTEAD, SHOW_SHEET, EDIT_CONTRACT, REPROCESS);
    }

    private static List<Remedy> ofCounting(FileView file, boolean hasRejects) {
        if (!file.known().gaps().isEmpty()) {
            return List.of(SEND_INSTEAD, EDIT_CONTRACT, WITHDRAW);
        }
        if (file.rows().stored() == 0) {
            return hasRejects ? List.of(CORRECT_ROWS, EDIT_CONTRACT, WITHDRAW) : List.of(SEND_INSTEAD, WITHDRAW);
        }
        return hasRejects ? List.of(CORRECT_ROWS) : List.of();
    }

    private static List<Remedy> ofWaiting(WaitReason reason) {
        return switch (reason) {
            case PROPOSAL -> List.of(REVIEW_PROPOSAL);
            case NAME -> List.of(INCLUDE);
            case OTHER_FILE -> List.of(SEND_BESIDE);
            case FOLDER -> List.of(CHOOSE_DATASET);
            case OTHER_PLACE -> List.of(CHOOSE_DATASET, SEND_INSTEAD);
            case TABLE -> List.of(SHOW_SHEET, SEND_INSTEAD);
            case NOTHING -> List.of();
            case FEWER_PROPOSALS -> List.of(OTHER_PROPOSALS);
            case SPACE -> List.of(FREE_SPACE);
            case OTHER -> List.of(SEND_INSTEAD);
        };
    }

    public Way way() {
        return way;
    }

    /** Whether the page of a file offers it in a section of its own. */
    public boolean isOnFilePage() {
        return isOnFilePage;
    }

    public String address(FileView file) {
        return address.replace("{key}", file.file().key())
                .replace("{dataset}", file.file().dataset())
                .replace("{other}", file.other().map(Verdict.Other::version).orElse(""))
                .replace("{id}", file.file().fileId());
    }

    public String label(FileView file, Texts texts) {
        if (this == CONFIRM) {
            return texts.get(file.known().confirmationKey());
        }
        return texts.get(this == SHOW_SHEET ? "sheet.open" : "overview.remedy." + name());
    }
}
