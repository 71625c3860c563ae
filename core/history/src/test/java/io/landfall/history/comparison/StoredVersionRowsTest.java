package io.landfall.history.comparison;

import static io.landfall.history.comparison.StoredDataset.DATE;
import static io.landfall.history.comparison.StoredDataset.DECIMAL;
import static io.landfall.history.comparison.StoredDataset.DOUBLE;
import static io.landfall.history.comparison.StoredDataset.INTEGER;
import static io.landfall.history.comparison.StoredDataset.KEY;
import static io.landfall.history.comparison.StoredDataset.TEXT;
import static io.landfall.history.comparison.StoredDataset.all;
import static io.landfall.history.comparison.StoredDataset.contract;
import static io.landfall.history.comparison.StoredDataset.read;
import static io.landfall.history.comparison.StoredDataset.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.VersionRows.Selection;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.hdfs.BlockMissingException;
import io.landfall.rows.series.By;
import io.landfall.rows.storage.FileResult;
import io.landfall.rows.stored.PartInput;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredVersionRowsTest {
    private static final DatasetContract PLAIN = contract(INTEGER, DATE, DECIMAL);
    private static final DatasetContract KEYED = contract(TEXT + KEY, DATE, DECIMAL, "series: overlapping");

    private final StoredDataset data;

    StoredVersionRowsTest(@TempDir Path root) throws IOException {
        data = new StoredDataset(root);
    }

    private static List<String> slices(Effect effect) {
        return effect.slices().stream()
                .map(slice -> "%s +%d ~%d -%d %s"
                        .formatted(
                                slice.month(),
                                slice.added(),
                                slice.changed(),
                                slice.removed(),
                                slice.totals().stream()
                                        .map(total -> total.amount() + total.unit())
                                        .toList()))
                .toList();
    }

    @Test
    void filesThatMeetOnOneDayAreReadOnlyIfTheyShareARowOfIt() throws IOException {
        Version first = data.add(PLAIN, "2,2026-03-02,EUR,1", "1,2026-03-01,EUR,1", "3,2026-03-02,EUR,1");
        Version second = data.add(PLAIN, "4,2026-03-02,EUR,1", "5,2026-03-03,EUR,1", "6,2026-03-03,EUR,1");
        Version third = data.add(PLAIN, "7,2026-03-04,EUR,1", "5,2026-03-03,EUR,1");
        Files.delete(data.part(first));
        StoredVersionRows rows = data.warm(PLAIN);

        assertThat(rows.find(second, By.VALUES, data::any, Integer.MAX_VALUE))
                .extracting(Shared::other)
                .containsExactly(third.id());
        assertThat(rows.isDamaged(first)).isFalse();
    }

    @Test
    void findsARepeatAmongManyRowsOfTheDayOnWhichFilesMeetAndAmongUndatedRows() throws IOException {
        Version crowded = data.add(
                PLAIN,
                IntStream.range(0, 50).mapToObj(n -> n + ",2026-03-02,EUR,1").toArray(String[]::new));
        Version late = data.add(PLAIN, "49,2026-03-02,EUR,1", "60,2026-03-03,EUR,1");
        Version undated = data.add(PLAIN, "70,2026-04-01,EUR,1", "71,,EUR,1");
        Version again = data.add(PLAIN, "72,2026-04-01,EUR,1", "71,,EUR,1");
        StoredVersionRows rows = data.warm(PLAIN);

        assertThat(rows.find(late, By.VALUES, data::any, Integer.MAX_VALUE))
                .extracting(Shared::other)
                .containsExactly(crowded.id());
        assertThat(rows.find(again, By.VALUES, data::any, Integer.MAX_VALUE))
                .extracting(Shared::other)
                .containsExactly(undated.id());
    }

    @Test
    void rowsWithManyLabelsArePairedOnlyIfAllOfTheseAreEqual() throws IOException {
        String texts = IntStream.range(0, 5)
                .mapToObj(n -> "      - {name: t" + n + ", logicalType: string}\n")
                .collect(Collectors.joining());
        DatasetContract wide =
                read(yaml(TEXT, DATE, DECIMAL).replace("customProperties:", texts + "customProperties:"));
        Version first = data.add(wide, "a,2026-03-01,EUR,1", "b,2026-03-01,EUR,1");
        Version revised = data.add(wide, "a,2026-03-01,USD,1", "b,2026-03-01,EUR,7");
        Version other = data.add(wide, "c,2026-03-01,EUR,1");
        StoredVersionRows rows = data.cold(wide);

        assertThat(rows.compare(revised, first, By.VALUES).mine()).isEqualTo(RowSet.NONE);
        assertThat(rows.compare(revised, first, By.LABELS).mine()).isEqualTo(RowSet.of(2));
        assertThat(rows.compare(other, first, By.VALUES).mine()).isEqualTo(RowSet.NONE);
        assertThat(rows.compare(other, first, By.LABELS).mine()).isEqualTo(RowSet.NONE);
    }

    @Test
    void wideRowsAreEqualOnlyIfAllTheirColumnsAre() throws IOException {
        String channels = IntStream.range(0, 40)
                .mapToObj(n -> "      - {name: c" + n + ", logicalType: number}\n")
                .collect(Collectors.joining());
        DatasetContract wide = StoredDataset.read(StoredDataset.yaml(INTEGER, DATE, DECIMAL)
                .replace("customProperties:", channels + "customProperties:"));
        Version first = data.add(wide, "1,2026-03-01,EUR,1", "2,2026-03-01,EUR,1");
        Version alike = data.add(wide, "1,2026-03-01,EUR,7", "2,2026-03-01,EUR,1");
        Version other = data.add(wide, "3,2026-03-01,EUR,1");

        assertThat(data.cold(wide).compare(alike, first, By.VALUES).mine()).isEqualTo(RowSet.of(2));
        assertThat(data.cold(wide).compare(other, first, By.VALUES).mine()).isEqualTo(RowSet.NONE);
    }

    @Test
    void readsNoPartForAFileWithNewDaysAndGrowingKeys() throws IOException {
        data.add(KEYED, "INV-2026-8,2026-03-01,EUR,1", "INV-2026-9,2026-03-02,EUR,1");
        Version next = data.add(KEYED, "INV-2026-11,2026-03-31,EUR,2.50", "INV-2026-10,2026-03-03,eur,1");
        byte[] fromParts = Json.bytes(data.cold(KEYED).effect(List.of(), all(next)));
        data.deleteParts();
        StoredVersionRows rows = data.warm(KEYED);

        assertThat(rows.find(next, By.KEY, data::any, 4)).isEmpty();
        assertThat(rows.find(next, By.VALUES, data::any, Integer.MAX_VALUE)).isEmpty();
        assertThat(rows.repeatedKeys(next, false)).isEqualTo(RowSet.NONE);
        assertThat(slices(rows.effect(List.of(), all(next)))).containsExactly("2026-03 +2 ~0 -0 [3.50EUR]");
        assertThat(Json.bytes(rows.effect(List.of(), all(next)))).isEqualTo(fromParts);
        assertThat(rows.notes(next)).isEmpty();

        StoredVersionRows cold = data.cold(KEYED);
        assertThat(cold.find(next, By.KEY, id -> Optional.empty(), 4)).isEmpty();
        assertThat(cold.notes(next)).isEmpty();
    }

    @Test
    void findsRepeatsOfAKeyThatWasDeclaredLater() throws IOException {
        Version file = data.add(PLAIN, List.of(IntStream.range(0, 10_001).mapToObj(i -> i % 10_000 + ",,,1")))
                .get(0);

        assertThat(data.warm(KEYED).repeatedKeys(file, false)).isEqualTo(RowSet.of(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "cut", "flipped"})
    void reportsADamagedEarlierFileAndComparesItOnceItIsRestored(String damage) throws IOException {
        Version old = data.add(KEYED, "first,2026-03-01,EUR,1");
        Version next = data.add(KEYED, "first,2026-03-01,EUR,2");
        byte[] whole = Files.readAllBytes(data.part(old));
        String text = new String(whole, StandardCharsets.ISO_8859_1);
        Files.delete(data.part(old));
        if (!damage.equals("missing")) {
            Files.writeString(
                    data.part(old),
                    damage.equals("cut") ? text.substring(0, 200) : text.replace("first", "fixst"),
                    StandardCharsets.ISO_8859_1);
        }
        StoredVersionRows rows = data.cold(KEYED);

        assertThat(rows.find(next, By.KEY, data::any, Integer.MAX_VALUE)).isEmpty();
        assertThat(rows.notes(next))
                .map(Message::english)
                .singleElement()
                .asString()
                .contains("«file-1.csv» can't be read");
        assertThat(slices(data.cold(KEYED).effect(all(old), all(next)))).containsExactly("2026-03 +1 ~0 -1 [2.00EUR]");

        Files.write(data.part(old), whole);
        rows.know(List.of());
        assertThat(rows.find(next, By.KEY, data::any, Integer.MAX_VALUE)).hasSize(1);
    }

    @Test
    void takesMonthsInTheZoneOfTheColumn() throws IOException {
        DatasetContract zoned = contract(
                INTEGER,
                "logicalType: timestamp, logicalTypeOptions: {format: \"yyyy-MM-dd'T'HH:mmXXX\", defaultTimezone: Europe/Berlin}",
                DOUBLE);
        Version file =
                data.add(zoned, "1,2026-02-28T22:30Z,,0.1", "2,2026-03-31T22:30Z,,0.1", "3,2026-04-02T00:00Z,,0.2");

        for (StoredVersionRows rows : List.of(data.cold(zoned), data.warm(zoned))) {
            assertThat(slices(rows.effect(List.of(), all(file))))
                    .containsExactly("2026-02 +1 ~0 -0 [0.1]", "2026-04 +2 ~0 -0 [0.3]");
            assertThat(rows.span(file.stored()))
                    .contains(new Span(LocalDateTime.of(2026, 2, 28, 23, 30), LocalDateTime.of(2026, 4, 2, 2, 0)));
        }
    }

    @Test
    void addsBeyondSixtyFourBitsAndKeepsWhatANarrowerTypeCannotHold() throws IOException {
        Version file = data.add(
                        PLAIN,
                        List.of(Stream.generate(() -> "1,,,9999999999999999.99").limit(11)))
                .get(0);

        for (DatasetContract today : List.of(PLAIN, contract(INTEGER, DATE, INTEGER))) {
            assertThat(slices(data.warm(today).effect(all(file), List.of())))
                    .containsExactly(" +0 ~0 -11 [-109999999999999999.89]");
        }
    }

    @Test
    void comparesUnderTheTypesAndColumnsOfToday() throws IOException {
        Version old = data.add(
                contract(TEXT, TEXT, DOUBLE),
                "007,01.03.2026,EUR,0.30000000000000004",
                "x,01.03.2026,EUR,1",
                "9,01.03.2026,EUR,123456789.01");
        DatasetContract today = read(yaml(INTEGER, DATE + ", logicalTypeOptions: {format: dd.MM.yyyy}", DOUBLE)
                .replace("currency", "note"));
        Version next = data.add(today, ",01.03.2026,USD,1", "7,01.03.2026,USD,0.3", "9,01.03.2026,USD,123456789.02");

        assertThat(data.warm(today).find(next, By.VALUES, data::any, Integer.MAX_VALUE))
                .containsExactly(new Shared(old.id(), RowSet.of(2), RowSet.of(1), RowSet.of(2), true));
    }

    @Test
    void readsPartsOfSqlWithOtherColumnsAndAnotherOrder() throws Exception {
        DatasetContract sql =
                read(yaml(INTEGER, DATE, DECIMAL) + "\n--- # sql\nCREATE VIEW result AS SELECT * FROM input;\n");
        List<Version> files = List.of(data.add(sql, "1,,,", "2,,,"), data.add(sql, "1,,,", "2,,,"));
        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckdb.createStatement()) {
            for (int i = 0; i < 2; i++) {
                statement.execute("""
                        COPY (SELECT _row + %d AS code, TIMESTAMP '2026-03-01 10:00:00' AS day, 0.125::DECIMAL(4,3) AS amount,
                            '%s' AS _file_id, 1 AS _generation, _row FROM range(2, 0, -1) t(_row)) TO '%s'""".formatted(i, files.get(i).path(), data.part(files.get(i))));
            }
        }
        StoredVersionRows rows = data.warm(sql);

        assertThat(rows.compare(files.get(1), files.get(0), By.VALUES).theirs()).isEqualTo(RowSet.of(2));
        assertThat(slices(rows.effect(List.of(), all(files.get(0))))).containsExactly("2026-03 +2 ~0 -0 [0.25]");
    }

    @Test
    void keepsKeysOfDifferentYearsApartIfThatIsTheirScope() throws IOException {
        DatasetContract yearly = contract(INTEGER + KEY, DATE, DECIMAL, "series: {kind: overlapping, keyScope: year}");
        Version old = data.add(yearly, "1,2025-12-31,,1", "2,2026-01-01,,1");
        Version next = data.add(yearly, "1,2026-01-01,,1", "2,2026-02-01,,1");

        assertThat(data.cold(yearly).compare(next, old, By.KEY).mine()).isEqualTo(RowSet.of(2));
    }

    @Test
    void streamsLargePartsAndPairsRowsThatDifferInOneColumn() throws IOException {
        Version old = data.add(PLAIN, List.of(IntStream.range(0, 40_000).mapToObj(i -> i + ",2026-03-01,EUR," + i)))
                .get(0);
        Version next = data.add(
                        PLAIN,
                        List.of(IntStream.range(5, 40_000)
                                .mapToObj(i -> i + ",2026-03-01,EUR," + i + (i < 30_000 ? "" : ".01"))))
                .get(0);
        StoredVersionRows rows = data.cold(PLAIN);

        assertThat(slices(rows.effect(all(old), all(next)))).containsExactly("2026-03 +0 ~10000 -5 [90.00EUR]");
        assertThat(slices(rows.effect(List.of(new Selection(old, RowSet.of(9_001, 39_001))), List.of())))
                .containsExactly("2026-03 +0 ~0 -2 [-48000.00EUR]");
    }

    @Test
    void previewsChangedAddedAndRemovedRows() throws IOException {
        Version old = data.add(PLAIN, "1,2026-03-01,EUR,1", "2,2026-03-02,EUR,2", "3,2026-03-03,EUR,3");
        Version next = data.add(PLAIN, "4,2026-03-04,EUR,4", "2,2026-03-02,EUR,2.5", "1,2026-03-01,EUR,1");

        for (DatasetContract today : List.of(PLAIN, KEYED)) {
            assertThat(data.cold(today).preview(next, old).rows())
                    .map(row -> String.join("|", row))
                    .containsExactly(
                            "≠|2|2026-03-02|EUR|2.00 → 2.50", "+|4|2026-03-04|EUR|4.00", "−|3|2026-03-03|EUR|3.00");
        }
    }

    @Test
    void identifiesADeliveryByItsDistinctValues() throws IOException {
        DatasetContract monthly = contract(INTEGER, DATE, DECIMAL, "delivery: [currency, day]");
        Version one = data.add(monthly, "1,2026-03-01,EUR,1", "2,2026-03-09,USD,1");
        Version same = data.add(monthly, "3,2026-03-01,USD,2", "4,2026-03-02,EUR,2", "5,2026-03-09,USD,2");
        Version other = data.add(monthly, "1,2026-03-01,EUR,1", "2,2026-03-09,EUR,1");
        Version blank = data.add(monthly, "1,2026-03-01,,1");
        StoredVersionRows rows = data.cold(monthly);

        assertThat(data.warm(monthly).delivery(one.stored()))
                .isPresent()
                .isEqualTo(rows.delivery(same.stored()))
                .isNotEqualTo(rows.delivery(other.stored()));
        assertThat(rows.delivery(blank.stored())).isEmpty();
    }

    @Test
    void countsMarksByTheIdOfTheSender() throws IOException {
        DatasetContract marked = contract(
                TEXT,
                DATE,
                DECIMAL,
                "senders: [{name: Nord, id: North, column: id, startsWith: N-}, {name: South, column: id, startsWith: S-}]");
        Version file = data.add(marked, "N-1,,,1", "S-1,,,1", "N-2,,,1", "X-1,,,1", ",,,1");

        assertThat(data.cold(marked).marks(file)).isEqualTo(Map.of("North", 2L, "South", 1L));
    }

    @Test
    void findsTheRestAfterMostIndexedVersionsHaveExpired() throws IOException {
        List<Version> all = data.add(
                PLAIN,
                Stream.generate(() -> Stream.of("1,2026-03-01,EUR,1")).limit(60).toList());
        StoredVersionRows rows = data.cold(PLAIN);
        assertThat(rows.find(all.get(0), By.VALUES, data::any, Integer.MAX_VALUE))
                .hasSize(59);

        rows.know(all.stream()
                .skip(20)
                .map(old -> old.with(old.decision().to(Decision.Status.EXPIRED, "")))
                .toList());

        assertThat(rows.find(all.get(0), By.VALUES, data::any, Integer.MAX_VALUE))
                .hasSize(19);
    }

    @Test
    void readsAResultFromASavepointOfAnEarlierRelease() throws IOException {
        FileResult old = Json.read("""
                {"file":{"dataset":"sales","fileId":"0123456789abcdef","generation":1,"name":"a.csv"},
                "firstRejects":[],"ranges":[],"warnings":[],"sketch":{"delivery":[],"keys":[],"rows":[1]}}""", FileResult.class);
        Optional<RowSummary> summary =
                data.tables.summary(data.add(PLAIN, "1,,,1").stored().file());
        FileResult next = Json.read(
                Json.text(old).replaceFirst("\\{", "{\"summary\":" + Json.text(summary) + ","), FileResult.class);

        assertThat(old.followedBy(next).summary()).isEmpty();
        assertThat(next.followedBy(next).summary().map(RowSummary::rows)).contains(2L);
    }

    @Test
    void takesAMissingBlockAsAnOutage() {
        PartInput input = new PartInput(data.tables.hdfs(), "part");
        IOException missing = new BlockMissingException(new IOException("no DataNode has it"));
        assertThatThrownBy(() -> input.decode(() -> input.fetch(() -> {
                    throw missing;
                })))
                .isInstanceOf(UncheckedIOException.class)
                .hasCause(missing);
    }

    @Test
    void findsWhenARunWithTimesSince1970WasRecorded() throws IOException {
        Span span = new Span(LocalDateTime.of(2001, 9, 9, 1, 46, 40), LocalDateTime.of(2001, 9, 10, 1, 46, 40));

        assertThat(recorded(DOUBLE, "s since 1970", ".0")).contains(span);
        assertThat(recorded(DECIMAL, "s since 1970", ".00")).contains(span);
        assertThat(recorded(INTEGER, "ns since 1970", "000000000")).contains(span);
        assertThat(recorded(INTEGER, "s", "")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            integer, customProperties: [{property: landfall.unit, value: ms}] | -500 | 1000 | 1.5
            number    | 0.1                 | 119.9               | 119.8
            time      | 23:59:30            | 00:00:10            | 40
            timestamp | 2026-01-01T10:00:00 | 2026-01-01T11:00:01 | 3601
            date      | 2026-01-01          | 2026-01-03          | 172800
            """)
    void findsHowLongARunLasted(String type, String first, String last, double seconds) throws IOException {
        DatasetContract runs = contract(
                INTEGER, "logicalType: " + type, DOUBLE, "report: {form: recording-summary, columns: {time: day}}");
        Version run = data.add(runs, "1," + first + ",,1", "2,,,1", "3," + last + ",,1");

        assertThat(data.warm(runs).seconds(run.stored())).contains(seconds);
    }

    private Optional<Span> recorded(String type, String unit, String digits) throws IOException {
        DatasetContract runs = contract(
                INTEGER,
                type + ", customProperties: [{property: landfall.unit, value: " + unit + "}]",
                DOUBLE,
                "report: {form: recording-summary, columns: {time: day}}");
        Version run = data.add(runs, "1,1000086400" + digits + ",,1", "2,,,1", "3,1000000000" + digits + ",,1");
        return data.warm(runs).recorded(run.stored());
    }
}
