package io.landfall.reading.date;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The dates in single cells of a title. A period stands for its last day. */
public final class TitleDates {
    private TitleDates() {}

    public static boolean areIn(String text) {
        return new DatedText(DateSource.TITLE, text).hasDate();
    }

    /**
     * The date in a text.
     *
     * @throws UnreadableFileException if it has none, or with a question if it is ambiguous
     */
    public static LocalDateTime of(String text, Decisions decisions) throws UnreadableFileException {
        return new DatedText(DateSource.TITLE, text).date(decisions);
    }

    /** The text up to its first date; all of it if it has none. */
    public static String before(String text) {
        return DateSpellings.in(text.toLowerCase(Locale.ROOT)).stream()
                .findFirst()
                .map(date -> text.substring(0, Math.min(text.length(), date.start())))
                .orElse(text);
    }

    /** A pinned value as its column declares it. */
    public static String cell(DatasetContract contract, Column column, String pinned) {
        return column.type().hasDate() && pinned.matches("\\d{4}-\\d\\d-\\d\\dT[\\d:]+")
                ? FileDates.written(
                        column,
                        LocalDateTime.parse(pinned),
                        TotalRules.of(contract).zoneOf(column.name()))
                : pinned;
    }

    /** The column that takes the date of the file from a certain cell of the title. */
    public static Optional<String> columnOfFile(DatasetContract contract) {
        return contract.series()
                .filter(series -> series.date() == DateSource.TITLE)
                .flatMap(SeriesRules::dateColumn)
                .filter(contract.reading().fromTitle()::containsKey);
    }

    /** The dates that the tables have for that column. */
    static List<LocalDateTime> pinned(DatasetContract contract, Optional<TableLayout> layout) {
        return columnOfFile(contract).stream()
                .flatMap(column -> layout.stream()
                        .flatMap(found -> found.tables().stream())
                        .flatMap(table -> Stream.ofNullable(table.titles().get(column))))
                .map(LocalDateTime::parse)
                .toList();
    }

    /** A layout whose tables have a date for that column, whatever their titles say. */
    static TableLayout with(LocalDateTime date, TableLayout layout, DatasetContract contract) {
        return columnOfFile(contract)
                .map(column -> layout.withTables(layout.tables().stream()
                        .map(table -> {
                            Map<String, String> titles = new HashMap<>(table.titles());
                            titles.put(column, date.toString());
                            return table.withTitles(titles);
                        })
                        .toList()))
                .orElse(layout);
    }
}
