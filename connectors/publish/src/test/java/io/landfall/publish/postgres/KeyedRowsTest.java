package io.landfall.publish.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.PublishedRowsFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Files whose rows share keys. */
class KeyedRowsTest extends PublishedRowsFixture {
    private static final int FILES = 6;
    private static final int KEYS = 8;

    /** What a file has: a value for each of its keys. */
    private final Map<String, Map<Integer, Integer>> contents = new TreeMap<>();

    private final Map<String, Integer> generations = new TreeMap<>();

    private void change(Random random) throws Exception {
        String name = random.nextInt(FILES) + ".csv";
        FileRef file = file(name, generations.merge(name, 1, Integer::sum));
        if (contents.containsKey(name) && random.nextInt(4) == 0) {
            contents.remove(name);
            seal(UnitRef.of(file), List.of(entry(UnitRef.of(file), file).withdrawn()));
            return;
        }
        Map<Integer, Integer> rows = new TreeMap<>();
        while (rows.size() < KEYS / 2) {
            rows.put(random.nextInt(KEYS), random.nextInt(1_000));
        }
        contents.put(name, rows);
        String values = rows.entrySet().stream()
                .map(row -> "(" + row.getKey() + "::BIGINT, " + row.getValue() + ")")
                .collect(Collectors.joining(", "));
        seal(
                file,
                part(
                        Part.Kind.CURATED,
                        Layout.curated(UnitRef.of(file), DAY, 0),
                        "SELECT n, v, " + of(file) + ", row_number() OVER () AS _row FROM (VALUES " + values
                                + ") AS rows (n, v)"));
    }

    /** All files have the same time, so that their names decide. */
    private List<String> expected(Kept kept) {
        Map<Integer, Integer> rows = new TreeMap<>();
        for (Map<Integer, Integer> file : contents.values()) { // in the order of the names
            file.forEach((key, value) -> rows.merge(key, value, (first, next) -> kept == Kept.LAST ? next : first));
        }
        List<String> lines = new ArrayList<>();
        rows.forEach((key, value) -> lines.add(key + "|" + value));
        return lines;
    }

    @ParameterizedTest
    @EnumSource(Kept.class)
    @SuppressWarnings("SystemOut") // the seed
    @Tag("long")
    void showsOneRowForEachKeyWhateverHappensToTheFiles(Kept kept) throws Exception {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        publish(1, "{sameKey: " + kept.name().toLowerCase(Locale.ROOT) + "}");
        change(random);
        round(); // a dataset whose only file is withdrawn before this has no table
        for (int round = 0; round < 12; round++) {
            for (int changes = random.nextInt(3); changes >= 0; changes--) {
                change(random);
            }
            round();
            assertThat(read("SELECT n, v FROM landfall.wells_north ORDER BY n")).isEqualTo(expected(kept));
            int all = contents.values().stream().mapToInt(Map::size).sum();
            int waiting = all - expected(kept).size();
            assertThat(read("SELECT count(*) FROM landfall.wells_north$same_key"))
                    .containsExactly(String.valueOf(waiting));
            assertThat(read("SELECT count(DISTINCT (_file, _row)) FROM landfall.rejects WHERE rule = 'sameKey'"))
                    .containsExactly(String.valueOf(kept == Kept.REJECT ? waiting : 0));
        }
    }

    @Test
    void theRuleComesAndGoesWithTheContract() throws Exception {
        FileRef first = file("a.csv", 1);
        FileRef second = file("b.csv", 1);
        publish(1, "{every: 1000000}");
        seal(first, rows(first, "1::BIGINT AS n, 'a' AS name"));
        seal(second, rows(second, "1::BIGINT AS n, 'b' AS name"));
        round();
        assertThat(read("SELECT name FROM landfall.wells_north ORDER BY name")).containsExactly("a", "b");

        publish(2, "{sameKey: last}");
        round();
        assertThat(read("SELECT name FROM landfall.wells_north")).containsExactly("b");
        publish(3, "{sameKey: first}");
        round();
        assertThat(read("SELECT name FROM landfall.wells_north")).containsExactly("a");

        publish(4, "{database: true}");
        round();
        assertThat(read("SELECT name FROM landfall.wells_north ORDER BY name")).containsExactly("a", "b");
        assertThat(read("SELECT name FROM landfall.tables")).containsExactly("wells_north");
    }

    @Test
    void showsRowsOfOlderFilesThatLackTheKey() throws Exception {
        FileRef old = file("a.csv", 1);
        FileRef first = file("b.csv", 1);
        FileRef second = file("c.csv", 1);
        publish(1, "{sameKey: last}");
        seal(old, rows(old, "'old' AS place"));
        round();
        assertThat(read("SELECT place FROM landfall.wells_north")).containsExactly("old");

        seal(first, rows(first, "1::BIGINT AS n, 'first' AS place"));
        seal(second, rows(second, "1::BIGINT AS n, 'second' AS place"));
        round();
        assertThat(read("SELECT place FROM landfall.wells_north ORDER BY place"))
                .containsExactly("old", "second");
        publish(2, "{sameKey: first}");
        round();
        assertThat(read("SELECT place FROM landfall.wells_north ORDER BY place"))
                .containsExactly("first", "old");
    }
}
