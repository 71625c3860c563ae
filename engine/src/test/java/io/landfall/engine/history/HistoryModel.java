package io.landfall.engine.history;

import java.util.Collection;
import java.util.List;

/** Which rows count once all questions are answered. It knows what people meant, and shares no code with {@link Decide}. */
final class HistoryModel {
    private HistoryModel() {}

    /** The contracts that are played. */
    enum Kind {
        ADDITIONS("{property: landfall.series, value: additions}"),
        BY_KEY("{property: landfall.series, value: {kind: overlapping, date: rows}}"),
        COMPLETE("{property: landfall.series, value: {kind: overlapping, complete: true, date: rows}}"),
        CUMULATIVE("{property: landfall.series, value: {kind: cumulative, date: rows}}"),
        SNAPSHOTS("{property: landfall.series, value: {kind: snapshots, date: rows}}"),
        OF_1_0("{property: landfall.duplicates, value: skip}"),
        OF_1_1("{property: landfall.reading, value: ask}"),
        LAST_KEY("{property: landfall.publish, value: {sameKey: last}}"),
        FIRST_KEY("{property: landfall.publish, value: {sameKey: first}}");

        final String property;

        Kind(String property) {
            this.property = property;
        }

        boolean hasSeries() {
            return property.contains("landfall.series");
        }

        boolean hasMonths() {
            return this == ADDITIONS || !hasSeries();
        }
    }

    record Row(int id, int day, int amount) {}

    /**
     * One content of a document.
     *
     * @param document stays when it is edited; a higher one was sent later
     * @param bytes stays when it is corrected
     */
    record Content(int document, int bytes, int modified, String sender, List<Row> rows) {
        int first() {
            return rows.stream().mapToInt(Row::day).min().orElseThrow();
        }

        int last() {
            return rows.stream().mapToInt(Row::day).max().orElseThrow();
        }
    }

    /** The rows of the documents that are not withdrawn, each given by its present content. */
    static List<Row> rows(Kind kind, Collection<Content> documents) {
        return documents.stream()
                .flatMap(own -> own.rows().stream()
                        .filter(row -> documents.stream()
                                .noneMatch(
                                        other -> other.sender().equals(own.sender()) && ends(kind, other, own, row))))
                .toList();
    }

    private static boolean ends(Kind kind, Content other, Content own, Row row) {
        boolean hasIt = other.rows().stream().anyMatch(theirs -> theirs.id() == row.id());
        boolean isLater = other.last() == own.last() ? other.modified() > own.modified() : other.last() > own.last();
        return switch (kind) {
            case ADDITIONS, OF_1_0, OF_1_1 -> hasIt && other.document() > own.document();
            case LAST_KEY -> hasIt && other.modified() > own.modified();
            case FIRST_KEY -> hasIt && other.modified() < own.modified();
            case BY_KEY -> hasIt && isLater;
            case COMPLETE -> isLater && (hasIt || row.day() > other.first());
            case CUMULATIVE -> isLater && other.first() <= own.first();
            case SNAPSHOTS -> isLater && other.last() == own.last();
        };
    }
}
