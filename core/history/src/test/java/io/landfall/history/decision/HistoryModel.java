package io.landfall.history.decision;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Which rows count once all questions are answered. It knows what people meant, and shares no code with {@link Decide}. */
public final class HistoryModel {
    /** Day 0. */
    public static final LocalDate START = LocalDate.of(2026, 1, 1);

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
        DELIVERY("{property: landfall.reading, value: ask}, {property: landfall.delivery, value: [day]}"),
        LAST_KEY("{property: landfall.publish, value: {sameKey: last}}"),
        FIRST_KEY("{property: landfall.publish, value: {sameKey: first}}");

        final String property;

        Kind(String property) {
            this.property = property;
        }

        boolean hasSeries() {
            return property.contains("landfall.series");
        }

        /** Whether the owner is asked about repeated rows, or else the key decides. */
        boolean asksAboutRows() {
            return hasMonths() && this != LAST_KEY && this != FIRST_KEY;
        }

        boolean hasMonths() {
            return this == ADDITIONS || !hasSeries();
        }
    }

    public record Row(int id, int day, int amount) {
        LocalDate date() {
            return START.plusDays(day);
        }
    }

    /**
     * One content of a document.
     *
     * @param document stays when it is edited; a higher one was sent later
     * @param bytes stays when it is corrected
     */
    public record Content(int document, int bytes, int modified, String sender, List<Row> rows) {
        public String csv() {
            return rows.stream()
                    .map(row -> row.id() + ",item " + row.id() + "," + row.date() + "," + row.amount() + "\n")
                    .collect(Collectors.joining("", "id,item,day,amount\n", ""));
        }

        int first() {
            return rows.stream().mapToInt(Row::day).min().orElseThrow();
        }

        int last() {
            return rows.stream().mapToInt(Row::day).max().orElseThrow();
        }
    }

    /**
     * The rows of the documents that are neither withdrawn nor left out, each given by its present content.
     *
     * @param added the documents of which the owner said that all their rows count beside those that they repeat
     */
    static List<Row> rows(Kind kind, Collection<Content> documents, Set<Integer> added) {
        return documents.stream()
                .flatMap(own -> own.rows().stream()
                        .filter(row -> documents.stream()
                                .noneMatch(other -> other.sender().equals(own.sender())
                                        && !added.contains(other.document())
                                        && ends(kind, other, own, row))))
                .toList();
    }

    private static boolean ends(Kind kind, Content other, Content own, Row row) {
        boolean hasIt = other.rows().stream().anyMatch(theirs -> theirs.id() == row.id());
        boolean isLater = other.last() == own.last() ? other.modified() > own.modified() : other.last() > own.last();
        return switch (kind) {
            case ADDITIONS, OF_1_0, OF_1_1, DELIVERY -> hasIt && other.document() > own.document();
            case LAST_KEY -> hasIt && other.modified() > own.modified();
            case FIRST_KEY -> hasIt && other.modified() < own.modified();
            case BY_KEY -> hasIt && isLater;
            case COMPLETE -> isLater && (hasIt || row.day() > other.first());
            case CUMULATIVE -> isLater && other.first() <= own.first();
            case SNAPSHOTS -> isLater && other.last() == own.last();
        };
    }
}
