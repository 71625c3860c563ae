package io.landfall.reading.date;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.reading.TableLayout;
import java.time.LocalDateTime;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A file of a dataset with the dates in its name, folder, title and sheet. Each is searched once, and only if it is needed. */
public final class DatedFile {
    /** The places outside of the rows, the most reliable first. */
    static final List<DateSource> PLACES =
            List.of(DateSource.FILE, DateSource.TITLE, DateSource.SHEET, DateSource.FOLDER);

    final String path;
    final String sender;
    final String sha256;
    final Optional<LocalDateTime> date;
    private final DatasetContract contract;
    private final Supplier<Content> content;
    private final Map<DateSource, Optional<StatedDate>> stated = new EnumMap<>(DateSource.class);

    /** What the inspection of a file found. */
    public record Content(Optional<TableLayout> layout, Map<String, String> parameters) {}

    /**
     * Describes a file.
     *
     * @param sender an id; empty if it is unknown
     * @param date what it is "as of" under the contract
     */
    public DatedFile(
            DatasetContract contract,
            String path,
            String sender,
            String sha256,
            Optional<LocalDateTime> date,
            Supplier<Content> content) {
        this.contract = contract;
        this.path = path;
        this.sender = sender;
        this.sha256 = sha256;
        this.date = date;
        this.content = content;
    }

    public String path() {
        return path;
    }

    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    Content content() {
        return content.get();
    }

    /** Of several sheets, none. */
    DatedText text(DateSource place) {
        Content found = place == DateSource.FILE || place == DateSource.FOLDER
                ? new Content(Optional.empty(), Map.of())
                : content();
        List<DatedText> texts = FileDates.texts(
                place,
                contract.senders().withinFolder(path),
                FileDates.order(contract),
                found.layout(),
                found.parameters());
        return texts.size() == 1 ? texts.get(0) : new DatedText(place, "");
    }

    /** Its own date in the contract's place. A month without a year is the one nearest to that date. */
    synchronized Optional<StatedDate> stated(DateSource place) {
        return stated.computeIfAbsent(place, any -> {
            DatedText text = text(place);
            return place == FileDates.source(contract)
                    ? date.map(text::endingOn)
                    : text.stated().or(() -> date.flatMap(text::monthNear));
        });
    }
}
