package io.landfall.bot.page.link;

import io.landfall.bot.notice.receipt.Receipt;
import io.landfall.bot.page.rejects.RejectsView;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.file.ShownQuestion;
import io.landfall.bot.state.file.ShownState;
import io.landfall.bot.state.file.TextColumns;
import io.landfall.drafting.preview.CorrectedRowsRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * All that the page of a sender shows.
 *
 * @param path its address; a secret
 * @param shown the file whose result is open
 * @param returned further files that the sender should correct
 */
public record LinkView(
        String path,
        String dataset,
        TextColumns textColumns,
        String sender,
        List<Owed> owed,
        boolean hasTemplate,
        Optional<Shown> shown,
        List<Listed> files,
        List<Shown> returned) {

    /** A period that the sender's file is missing for; without a deadline if the contract sets none. */
    public record Owed(String period, Optional<Instant> due, boolean isLate) {}

    /**
     * A file in the list.
     *
     * @param state does not show how the file compares with others
     */
    public record Listed(String fileId, String name, ShownState state, Optional<Instant> since) {}

    /**
     * What became of a file. With none of the three, it is still being checked or waits for the owner.
     *
     * @param key of its generation; empty while it has none
     */
    public record Shown(
            Listed file,
            String key,
            Optional<Receipt> receipt,
            Optional<ShownQuestion> question,
            Optional<RejectsView> rejects,
            CorrectedRowsRequest.Rows corrected) {
        static Shown working(String fileId, String name) {
            return new Shown(
                    new Listed(fileId, name, ShownState.WORKING, Optional.empty()),
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    CorrectedRowsRequest.Rows.NONE);
        }
    }

    /** Whether the page will soon show more. */
    public boolean isChanging() {
        return files.stream().anyMatch(file -> file.state() == ShownState.WORKING)
                || shown.filter(open -> open.file().state().is(ShownState.WORKING, ShownState.WAITING)
                                || open.receipt()
                                        .filter(receipt -> !receipt.isComplete())
                                        .isPresent())
                        .isPresent();
    }

    /** Whether a file has rows that can be corrected now. */
    static boolean hasRejects(FileView file) {
        return file.hasTooManyRejects() || (file.counts() && file.rows().quarantined() > 0);
    }

    /** Whether a file has rows that were corrected by hand. */
    static boolean hasCorrections(FileView file) {
        return file.counts()
                && file.notes().stream().anyMatch(note -> note.code().equals("correction.note.edited"));
    }

    @Override
    public String toString() {
        return "LinkView";
    }
}
