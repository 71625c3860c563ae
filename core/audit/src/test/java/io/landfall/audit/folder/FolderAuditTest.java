package io.landfall.audit.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FolderAuditTest {
    /** A row is "day goods status amount". One that begins with a minus has ended. */
    private static FolderFile file(String id, String... rows) {
        List<String[]> cells =
                Stream.of(rows).map(row -> row.replace("-", "").split(" ", -1)).toList();
        IntFunction<long[]> column =
                field -> cells.stream().mapToLong(row -> row[field].hashCode()).toArray();
        BitSet ended = new BitSet();
        IntStream.range(0, rows.length).filter(row -> rows[row].startsWith("-")).forEach(ended::set);
        return new FolderFile(
                id,
                "",
                new FolderRows(
                        cells.stream().mapToLong(row -> Long.parseLong(row[0])).toArray(),
                        List.of(),
                        List.of(column.apply(0)),
                        List.of(column.apply(1), column.apply(2)),
                        new BitSet(),
                        List.of(column.apply(3)),
                        cells.stream()
                                .mapToDouble(row -> Double.parseDouble(row[3]))
                                .toArray(),
                        ended),
                false,
                Set.of());
    }

    private static List<String> audit(boolean areSnapshots, FolderFile... files) {
        FolderAudit audit = new FolderAudit(List.of(files), areSnapshots);
        return Stream.concat(audit.endedRows().stream(), audit.doubledRows().stream())
                .map(each -> each.file() + " " + each.kind() + " " + each.rows() + " " + each.amount())
                .toList();
    }

    @Test
    void namesTheRowsThatAMonthLosesAfterMidnight() {
        FolderFile march = file("march", "30 saw paid 1", "-32 axe paid 0.1", "-32 awl paid 0.2");
        FolderFile april = file("april", "32 file paid 4", "32 nail paid 6", "33 vice paid 5", "34 saw paid 7");

        assertThat(audit(false, march, april)).containsExactly("march LOST 2 0.3");
        assertThat(audit(false, new FolderFile("march", "", march.rows(), true, Set.of()), april))
                .containsExactly("march DROPPED 2 0.3");
    }

    @Test
    void followsARowWhoseAmountOrStatusHasChanged() {
        assertThat(audit(
                        false,
                        file("a", "1 nail paid 9", "-2 saw paid 1", "-3 axe open 2", "-4 awl open 3"),
                        file("b", "2 saw paid 7", "3 axe paid 2", "4 awl paid 8", "5 vice open 4")))
                .containsExactly("a SUCCEEDED 3 6");
    }

    @Test
    void aCopyWithOtherTextsCountsTwiceUnlessItsFiguresRecurAnyway() {
        assertThat(audit(false, days("a", "saw", day -> 10 * day), days("b", "SAW", day -> 10 * day)))
                .containsExactly("b TWICE 9 450");
        assertThat(audit(false, days("a", "ann", day -> 7 + day % 2), days("b", "bob", day -> 7 + day % 2)))
                .isEmpty();
        assertThat(audit(false, days("a", "saw", day -> 10 * day), days("b", "axe", day -> 10 * Math.min(day, 8))))
                .isEmpty();
    }

    private static FolderFile days(String id, String goods, IntFunction<Integer> amount) {
        return file(
                id,
                IntStream.rangeClosed(1, 9)
                        .mapToObj(day -> day + " " + goods + " paid " + amount.apply(day))
                        .toArray(String[]::new));
    }

    @Test
    void oneRowSucceedsOnlyOneOfTwoEqualRows() {
        assertThat(audit(false, file("a", "1 awl paid 1", "-2 saw paid 5", "-2 saw paid 5"), file("b", "2 saw paid 5")))
                .containsExactly("a SUCCEEDED 1 5", "a LOST 1 5");
    }

    @Test
    void aWholeLaterVersionDropsRowsOnlyInItsOwnDays() {
        FolderFile later = file("b", "2 saw paid 2", "4 awl paid 4", "5 vice paid 5");

        assertThat(audit(false, file("a", "-2 saw paid 2", "-3 axe paid 3", "-4 awl paid 4"), later))
                .containsExactly("a SUCCEEDED 2 6", "a DROPPED 1 3");
        assertThat(audit(false, file("a", "-1 axe paid 3", "-2 saw paid 2", "-4 awl paid 4"), later))
                .containsExactly("a SUCCEEDED 2 6", "a LOST 1 3");
    }

    @Test
    void namesALostRowOnceAtTheLastFileThatHasIt() {
        assertThat(audit(
                        false,
                        file("a", "-1 saw paid 1"),
                        file("b", "-1 saw paid 1", "-2 axe paid 2"),
                        file("c", "7 awl paid 4")))
                .containsExactly("a DROPPED 1 1", "b LOST 2 3");
    }

    @Test
    void onlyASnapshotOfItsOwnDayExplainsOtherItems() {
        FolderFile morning = file("morning", "-1 saw paid 1", "-1 axe paid 2");
        FolderFile evening = file("evening", "1 awl paid 4", "1 vice paid 5");

        assertThat(audit(true, morning, evening)).containsExactly("morning DROPPED 2 3");
        assertThat(audit(true, morning, new FolderFile("next", "other day", evening.rows(), false, Set.of())))
                .containsExactly("morning LOST 2 3");
    }

    @Test
    void namesEqualRowsOfTwoFilesUnlessAPersonKeepsBoth() {
        FolderFile first = file("a", "1 saw paid 1", "1 saw paid 1", "2 axe paid 2");
        FolderFile second = file("b", "2 axe paid 2", "3 awl paid 3");

        assertThat(audit(false, first, second)).containsExactly("b TWICE 1 2");
        assertThat(audit(false, first, new FolderFile("b", "", second.rows(), false, Set.of("a"))))
                .isEmpty();
        assertThat(audit(false, first, new FolderFile("b", "other shop", second.rows(), false, Set.of())))
                .isEmpty();
    }
}
