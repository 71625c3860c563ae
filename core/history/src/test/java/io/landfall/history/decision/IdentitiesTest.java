package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.FileStatus;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows with the same dates and texts are recognised, whatever their figures. */
class IdentitiesTest {
    private static final String HEADER = "day,item,amount";
    private static final String ADDITIONS = "series: additions";
    private static final String SENDERS = "senders: [{name: East}, {name: West}]";
    private static final String RECORDING = "report: {form: recording-summary, columns: {time: %s}}";

    @TempDir
    private Path root;

    private static String[] rows(int from, int to, IntFunction<String> row) {
        return IntStream.rangeClosed(from, to).mapToObj(row).toArray(String[]::new);
    }

    private static String day(int number) {
        return LocalDate.of(2026, 9, 1).plusDays(number - 1L).toString();
    }

    /** One order a day. */
    private static String[] orders(int from, int to, int surcharge) {
        return rows(from, to, n -> day(n) + ",order " + n + "," + (100 * n + surcharge));
    }

    private static String[] join(String[]... parts) {
        return Stream.of(parts).flatMap(Stream::of).toArray(String[]::new);
    }

    private static void follow(SmallDataset data, String id, Answer recommended, String[] right) throws Exception {
        assertThat(data.doubt(id).recommendation()).contains(recommended);
        data.answer(id, recommended);
        assertThat(data.state.doubted()).isEmpty();
        assertThat(data.counting()).containsExactlyInAnyOrder(right);
    }

    @Test
    void twoSendersMayHaveTheSamePrices() throws Exception {
        SmallDataset prices =
                new SmallDataset(root, "day,item,price", "series: {kind: snapshots, date: rows}", SENDERS);
        String[] list = rows(1, 4, n -> day(1) + ",item " + n + "," + 3 * n);
        prices.put("East/prices.csv", list);
        prices.put("West/prices.csv", list);

        assertThat(prices.counting()).hasSize(8);
    }

    @Test
    void aCopyWhoseFiguresAreAllCorrectedReplacesItsOriginal() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("orders.csv", orders(1, 12, 0));
        String copy = data.put("orders revised.csv", orders(1, 12, 7));

        assertThat(data.doubt(copy).text().english()).contains("other values for 12 rows");
        follow(data, copy, Answer.REPLACE, orders(1, 12, 7));
    }

    @Test
    void anOriginalThatComesSecondIsLeftOut() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("orders revised.csv", orders(1, 12, 7));

        follow(data, data.put("orders.csv", orders(1, 12, 0)), Answer.REFUSE, orders(1, 12, 7));
    }

    @Test
    void twoCorrectedRowsUpdateTheirOriginal() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("orders.csv", orders(1, 12, 0));
        String two = data.put("orders corrections.csv", orders(4, 5, 7));

        follow(data, two, Answer.UPDATE, join(orders(1, 3, 0), orders(4, 5, 7), orders(6, 12, 0)));
    }

    @ParameterizedTest
    @CsvSource({"kiosk 1.csv, kiosk 2.csv", "harbour.csv, station final.csv", "orders 2026-09.csv, orders 2026-10.csv"})
    void aPersonDecidesWhereNamesShowNoRevision(String first, String second) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put(first, orders(1, 12, 0));
        String other = data.put(second, orders(1, 12, 7));
        assertThat(data.doubt(other).recommendation()).isEmpty();

        data.answer(other, Answer.ADD);
        data.put(second, orders(1, 12, 8));
        assertThat(data.state.doubted()).isEmpty();
        assertThat(data.counting()).containsExactlyInAnyOrder(join(orders(1, 12, 0), orders(1, 12, 8)));
    }

    @Test
    void aCorrectedCopyEndsNoOtherFileWithTheSameItems() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("harbour.csv", orders(1, 5, 0));
        data.answer(data.put("station.csv", orders(1, 5, 1)), Answer.ADD);
        data.answer(data.put("harbour v2.csv", orders(1, 5, 2)), Answer.REPLACE);

        assertThat(data.counting()).containsExactlyInAnyOrder(join(orders(1, 5, 1), orders(1, 5, 2)));
    }

    @Test
    void identitiesMayRepeatWithinAFile() throws Exception {
        IntFunction<String> before = n -> day(1 + n / 3) + ",tea," + n;
        IntFunction<String> after = n -> day(1 + n / 3) + ",tea," + (n + 50);
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("till-0904.csv", rows(0, 11, before));
        String next = data.put("till-0907.csv", rows(6, 20, after));

        follow(data, next, Answer.UPDATE, join(rows(0, 5, before), rows(6, 20, after)));
    }

    @Test
    void aLaterExportUpdatesTheDaysThatItRevises() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("export 2026-09-12.csv", orders(1, 12, 0));
        String next = data.put("export 2026-09-22.csv", orders(11, 22, 7));

        follow(data, next, Answer.UPDATE, join(orders(1, 10, 0), orders(11, 22, 7)));
    }

    @Test
    void pendingRowsAreUpdatedWhenTheyAreBooked() throws Exception {
        IntFunction<String> booked = n -> day(n) + ",shop " + n % 4 + ",booked," + n;
        SmallDataset data = new SmallDataset(root, "day,payee,status,amount", ADDITIONS);
        data.put("a.csv", rows(1, 10, n -> booked.apply(n).replace("booked", n > 8 ? "pending" : "booked")));

        follow(data, data.put("b.csv", rows(4, 16, booked)), Answer.UPDATE, rows(1, 16, booked));
    }

    @Test
    void aNewSaleAtTheSamePriceEndsNoRow() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("orders.csv", orders(1, 12, 0));
        String few = data.put("orders fixed.csv", join(orders(1, 2, 7), new String[] {day(9) + ",order 77,900"}));
        assertThat(data.doubt(few).recommendation()).isEmpty();

        data.answer(few, Answer.UPDATE);
        assertThat(data.counting()).hasSize(13);
    }

    @Test
    void theSameGoodsOfTwoSendersAndAFewCoincidencesAskNothing() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS, SENDERS);
        data.put("East/a.csv", orders(1, 12, 0));
        data.put("West/a.csv", orders(1, 12, 1));
        data.put("West/b.csv", rows(12, 20, n -> day(n) + ",order 12,2"));
        data.put("East/c.csv", join(orders(1, 3, 3), rows(4, 12, n -> day(n) + ",return,5")));

        assertThat(data.state.doubted()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"b.csv, 3", "b.csv, 2", "b.csv, 1", "a corrected.csv, 1", "a Korrekturen.csv, 1"})
    void aFewRevisedRowsAmongNewOnesAskIfTextsOrNamesShowThem(String name, int revised) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("a.csv", orders(1, 12, 0));

        String next = data.put(name, join(orders(1, revised, 3), rows(1, 12, n -> day(n) + ",return " + n + ",5")));

        assertThat(data.doubt(next).recommendation()).isEmpty();
        data.answer(next, Answer.UPDATE);
        assertThat(data.counting()).hasSize(24);
    }

    @Test
    void aFewEqualNumbersInTwoSourcesOfOnePeriodAreChance() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("card 2026-09.csv", orders(1, 12, 0));
        data.put("cash 2026-09.csv", join(orders(1, 3, 3), rows(4, 12, n -> day(n) + ",return " + n + ",5")));

        assertThat(data.state.doubted()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCorrectionOfOneOfTwoAlikeRowsAsks(boolean comesFirst) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.lasting.put(Topic.REPEATS, Answer.REPLACE);
        String correction = day(2) + ",tea,77";
        if (comesFirst) {
            data.put("till corrected.csv", correction);
        }
        String asked = data.put("till.csv", rows(0, 5, n -> day(1 + n / 2) + ",tea," + n));
        if (!comesFirst) {
            asked = data.put("till corrected.csv", correction);
        }

        assertThat(data.doubt(asked).recommendation()).isEmpty();
        data.answer(asked, Answer.ADD);
        assertThat(data.state.doubted()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"orders v2.csv, 5", "resent.csv, 6", "resent.csv, 4", "resent.csv, 9"})
    void anOriginalIsFoundBehindManyFilesThatShareOneIdentity(String name, int count) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        String original = data.put("orders.csv", orders(1, 6, 0));
        for (int i = 1; i <= 17; i++) {
            data.put(
                    "till " + i + ".csv",
                    orders(1, 1, 10 + i)[0],
                    day(1) + ",tip " + i + ",1",
                    day(6) + ",fee " + i + ",1");
        }
        assertThat(data.state.doubted()).isEmpty();

        assertThat(data.doubt(data.put(name, orders(1, count, 7))).others()).containsExactly(original);
    }

    @ParameterizedTest
    @CsvSource({
        "reading: ask, orders v2.csv, AMBER",
        "duplicates: skip, orders 2026-09-13.csv, AMBER",
        "duplicates: skip, resent.csv, AMBER",
        "reading: strict, resent.csv, COUNTS",
        "reading: strict, orders v2.csv, COUNTS"
    })
    void withoutASeriesARevisionOfOrdersIsAmber(String contract, String name, FileStatus status) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, contract);
        data.put("orders.csv", orders(1, 12, 0));

        assertThat(data.status(data.put(name, orders(1, 12, 7)))).isEqualTo(status);
        assertThat(data.counting()).hasSize(24);
    }

    @ParameterizedTest
    @CsvSource({"harbour v2.csv, AMBER", "station.csv, COUNTS"})
    void withoutASeriesTheSameGoodsAreARevisionOnlyFromOneSource(String name, FileStatus status) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER);
        data.put("harbour.csv", rows(1, 12, n -> day(n) + ",tea," + n));

        assertThat(data.status(data.put(name, rows(1, 12, n -> day(n) + ",tea," + (50 + n)))))
                .isEqualTo(status);
    }

    @Test
    void oneOrderOfTheDayOnWhichTwoFilesMeetAsks() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("a.csv", orders(1, 12, 0));

        data.answer(data.put("b.csv", orders(12, 20, 2)), Answer.UPDATE);

        assertThat(data.counting()).containsExactlyInAnyOrder(join(orders(1, 11, 0), orders(12, 20, 2)));
    }

    @Test
    void oneEqualDateIsChanceIfTheOtherSharedTextsHaveOtherDates() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put("harbour.csv", orders(1, 13, 0));
        data.put("station.csv", rows(1, 13, n -> day(14 - n) + ",order " + n + ",5"));

        assertThat(data.counting()).hasSize(26);
    }

    @Test
    void runsThatCountTimeSince1970AreComparedWhereTheyOverlap() throws Exception {
        IntFunction<String> reading = n -> (1_790_000_000 + n) + "," + n % 7;
        SmallDataset data = new SmallDataset(root, "epoch,amount", ADDITIONS, RECORDING.formatted("epoch"));
        data.put("a.csv", rows(0, 39, reading));
        data.put("other rig.csv", rows(0, 39, n -> n < 5 ? reading.apply(n) : reading.apply(n) + "5.5"));
        assertThat(data.state.doubted()).isEmpty();

        data.answer(data.put("b.csv", rows(30, 69, reading)), Answer.UPDATE);

        assertThat(data.counting()).hasSize(110);
    }

    @Test
    void namesDateListsThatHaveNoOtherDate() throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", ADDITIONS);
        data.put("costs May.csv", "power,30", "water,11", "waste,4");
        data.put("costs June.csv", "power,31", "water,12", "waste,5");
        assertThat(data.state.doubted()).isEmpty();

        String[] right = {"power,30", "water,11", "waste,4", "power,32", "water,13", "waste,6"};
        follow(data, data.put("costs June final.csv", "power,32", "water,13", "waste,6"), Answer.REPLACE, right);
        assertThat(data.doubt(data.put("costs.csv", "power,32", "water,13", "waste,7"))
                        .recommendation())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"item", "id"})
    void anEditOfAnUpdatedRowAsksAndThenCounts(String column) throws Exception {
        IntFunction<String> row = n -> n + "," + day(n) + "," + 10 * n;
        String[] edited = {"8," + day(8) + ",85"};
        SmallDataset data = new SmallDataset(root, column + ",day,amount", ADDITIONS);
        data.put("a.csv", rows(1, 8, row));
        data.answer(data.put("b.csv", rows(7, 14, row)), Answer.UPDATE);
        String edit = data.put("a.csv", join(rows(1, 7, row), edited));

        follow(data, edit, Answer.UPDATE, join(rows(1, 7, row), edited, rows(9, 14, row)));
    }

    @Test
    void anEditUndoesNoUpdateOfAnotherRowUnasked() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.lasting.put(Topic.REPEATS, Answer.UPDATE);
        data.put("a.csv", orders(1, 8, 0));
        data.put("b.csv", join(orders(7, 7, 5), orders(8, 14, 0)));

        assertThat(data.doubt(data.put("a.csv", join(orders(1, 7, 0), orders(8, 8, 9))))
                        .recommendation())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"giro.csv, deposit.csv, true", "export-1001.csv, export-1002.csv, false"})
    void equalKeysWithOtherTextsReplaceNothing(String first, String second, boolean keepsBoth) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,day,payee,amount", ADDITIONS);
        data.put(first, rows(1, 9, n -> n + "," + day(n) + ",shop " + n + "," + n));
        String other = data.put(second, rows(1, 9, n -> n + "," + day(n) + ",bank " + n + "," + (50 + n)));

        assertThat(data.doubt(other).recommendation().stream()).isEqualTo(keepsBoth ? List.of(Answer.ADD) : List.of());
    }

    private static String[] readings(int from, int to, IntUnaryOperator value) {
        LocalDateTime start = LocalDateTime.of(2026, 9, 1, 0, 0);
        return rows(from, to, n -> start.plusMinutes(n).toString().replace('T', ' ') + "," + value.applyAsInt(n));
    }

    @Test
    void recordingsRepeatEachOtherWhereTimeAndValuesAreEqual() throws Exception {
        SmallDataset data = new SmallDataset(root, "time,amount", ADDITIONS, RECORDING.formatted("time"));
        data.put("a.csv", readings(0, 39, n -> n));

        follow(data, data.put("b.csv", readings(30, 69, n -> n)), Answer.UPDATE, readings(0, 69, n -> n));
    }

    @Test
    void twoRigsMayRecordAtTheSameTime() throws Exception {
        SmallDataset data = new SmallDataset(root, "time,amount", ADDITIONS, RECORDING.formatted("time"));
        data.put("a.csv", readings(0, 39, n -> n < 10 ? 0 : n));
        data.put("b.csv", readings(0, 39, n -> n < 10 ? 0 : 2 * n));

        assertThat(data.counting()).hasSize(80);
    }

    @Test
    void runsWithElapsedTimeAreNotCompared() throws Exception {
        SmallDataset data = new SmallDataset(root, "price,amount", ADDITIONS, RECORDING.formatted("price"));
        data.put("a.csv", rows(0, 9, n -> n + ",5"));
        data.put("b.csv", rows(0, 10, n -> n + ",5"));

        assertThat(data.counting()).hasSize(21);
        assertThat(data.calls).doesNotContain("find");
    }

    @Test
    void filesOfOtherTimesStayUnread() throws Exception {
        SmallDataset data = new SmallDataset(root, "time,amount", ADDITIONS);
        data.damage(data.put("a.csv", readings(0, 9, n -> n)));
        data.put("b.csv", readings(10, 19, n -> n));

        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void aRevisionThatCountedBeforeBecomesAmberAndNoRowChanges() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.putBeforeUpgrade("orders.csv", orders(1, 5, 0));
        data.putBeforeUpgrade("orders v2.csv", orders(1, 5, 7));
        data.upgrade();

        assertThat(data.counting()).hasSize(10);
        assertThat(data.state.doubted()).hasSize(1);
    }

    @Test
    void anUpdateOfAnEarlierReleaseEndsNoFurtherRows() throws Exception {
        SmallDataset data = new SmallDataset(root, "day,payee,status,amount", ADDITIONS);
        IntFunction<String> booked = n -> day(n) + ",shop,booked," + n;
        String first = data.putBeforeUpgrade("a.csv", join(rows(1, 5, booked), new String[] {day(6) + ",shop,open,6"}));
        String second = data.putBeforeUpgrade("b.csv", rows(3, 8, booked));
        data.link(second, first, Answer.UPDATE, 3);
        data.link(second, first, Answer.STORE, 1);
        data.commit(new Step.Recompare(Map.of()));

        assertThat(data.counting()).hasSize(9).contains(day(6) + ",shop,open,6");
        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void correctedRowsMayHaveTheirOwnRowNumbers() throws Exception {
        SmallDataset data = new SmallDataset(root, "no," + HEADER, ADDITIONS);
        String[] first = rows(1, 5, n -> n + "," + orders(n, n, 0)[0]);
        data.put("orders.csv", join(first, rows(6, 7, n -> n + "," + orders(n, n, 0)[0])));
        String[] two = rows(1, 2, n -> n + "," + orders(n + 5, n + 5, 7)[0]);

        follow(data, data.put("orders corrections.csv", two), Answer.UPDATE, join(first, two));
    }

    @Test
    void aPersonDecidesWhetherTheNextExportHasCancelledRows() throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, "series: cumulative");
        data.put("week 1.csv", orders(1, 6, 0));
        String[] next = join(orders(1, 3, 0), orders(5, 12, 0));
        String id = data.put("week 2.csv", next);
        assertThat(data.doubt(id).recommendation()).isEmpty();

        data.answer(id, Answer.REPLACE);
        assertThat(data.counting()).containsExactlyInAnyOrder(next);
    }
}
