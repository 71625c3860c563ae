package io.landfall.history.unusual;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.history.unusual.SentFiles.Sent;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Many files of a series, in whatever order they come. */
class ArchiveTest {
    private static final YearMonth FIRST = YearMonth.of(2021, 1);
    private static final int MONTHS = 48;

    private final SentFiles rents =
            new SentFiles(ContractReader.read("rents.odcs.yaml", """
            apiVersion: v3.1.0
            kind: DataContract
            id: rents
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: paid, logicalType: date}
                  - {name: amount, logicalType: integer}
                  - {name: signed, logicalType: date}
            customProperties:
              - {property: landfall.overview, value: {time: paid, sums: [amount]}}
              - {property: landfall.series, value: {kind: additions, date: rows}}
            """.getBytes(StandardCharsets.UTF_8)));

    enum Arrival {
        TOGETHER,
        OLDEST_FIRST,
        NEWEST_FIRST,
        SHUFFLED
    }

    @ParameterizedTest
    @EnumSource
    void aGrowingBusinessHasNoWarning(Arrival arrival) {
        send(arrival, months(month -> named(month, rows(month, 40 + 2 * month, 100 + 10 * month))));

        assertThat(doubted()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void namesWithoutDatesNeedNoOrderEither(Arrival arrival) {
        send(arrival, months(month -> new Sent("export " + month + ".csv", rows(month, 56, 100))));

        assertThat(doubted()).isEmpty();
    }

    @Test
    void namesThatSortOutOfTheOrderOfDatesAreUsual() {
        LocalDate first = LocalDate.of(2024, 1, 1);
        send(
                Arrival.TOGETHER,
                IntStream.range(1, 39)
                        .mapToObj(round -> new Sent(
                                "round" + round + ".csv",
                                List.of(first.plusDays(round == 3 ? 17 : 7L * round) + ",100,")))
                        .toList());

        assertThat(doubted()).isEmpty();
    }

    @Test
    void aShortFileMayCoverAWeekMore() {
        send(Arrival.TOGETHER, months(month -> {
            YearMonth own = FIRST.plusMonths(month);
            return named(month, List.of(own.atDay(1) + ",100,", own.atDay(month == 20 ? 11 : 3) + ",100,"));
        }));

        assertThat(doubted()).isEmpty();
    }

    @Test
    void findsTheRowsOfAnotherMonthThanTheNameSaysButNotAFewLateOnes() {
        send(Arrival.TOGETHER, months(month -> switch (month) {
            case 10 -> named(month, rows(month - 1, 56, 100));
            case 20 ->
                named(
                        month,
                        Stream.concat(rows(month - 1, 56, 100).stream().skip(52), rows(month, 52, 100).stream())
                                .toList());
            default -> named(month, rows(month, 56, 100));
        }));

        assertThat(doubted()).containsExactly("2021-11.csv");
    }

    @Test
    void olderFilesThatComeLateAreUsual() {
        IntStream.of(19, 20, 21, 13, 2, 12).forEach(month -> sendAlone(named(month, rows(month, 56, 100))));

        assertThat(doubted()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aLastingChangeIsOneWarning(Arrival arrival) {
        send(arrival, months(month -> named(month, rows(month, month < 20 ? 56 : 280, 100))));

        assertThat(doubted()).hasSizeLessThanOrEqualTo(1);
        if (arrival != Arrival.SHUFFLED) {
            assertThat(doubted()).containsExactly(arrival == Arrival.NEWEST_FIRST ? "2022-08.csv" : "2022-09.csv");
        }
    }

    @ParameterizedTest
    @EnumSource
    void allFilesOfALastingChangeOfUnitWaitWithOneQuestion(Arrival arrival) {
        send(arrival, months(month -> named(month, rows(month, 56, month < 24 ? 100 : 10_000))));

        assertThat(rents.doubted())
                .hasSize(24)
                .allMatch(doubt -> doubt.question().isPresent());
        assertThat(rents.doubted().stream().map(Doubted::question).distinct()).hasSize(1);
    }

    @Test
    void aFileWithAFurtherFaultHasAQuestionOfItsOwn() {
        send(
                Arrival.OLDEST_FIRST,
                months(month -> named(month, rows(month, month == 46 ? 28 : 84, month < 44 ? 100 : 10_000))));

        assertThat(rents.doubted())
                .extracting(
                        doubt -> doubt.question().equals(rents.doubted().get(0).question()))
                .containsExactly(true, true, false, true);
    }

    @ParameterizedTest
    @EnumSource
    void findsAMonthInKopecksAWrongYearAndACutFile(Arrival arrival) {
        send(arrival, months(month -> switch (month) {
            case 10 -> named(month, rows(month, 84, 10_000));
            case 20 -> named(month, rows(month - 12, 84, 100));
            case 30 -> named(month, rows(month + 480, 84, 100));
            case 40 -> named(month, rows(month, 84, 100).subList(0, 30));
            default -> named(month, rows(month, 84, 100));
        }));

        assertThat(doubted()).containsExactlyInAnyOrder("2021-11.csv", "2022-09.csv", "2023-07.csv", "2024-05.csv");
        assertThat(rents.doubted())
                .filteredOn(doubt -> doubt.question().isPresent())
                .hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, MONTHS - 1})
    void findsKopecksAtEitherEndOfAUnit(int wrong) {
        send(Arrival.TOGETHER, months(month -> named(month, rows(month, 56, month == wrong ? 10_000 : 100))));

        assertThat(doubted()).containsExactly(FIRST.plusMonths(wrong) + ".csv");
    }

    @ParameterizedTest
    @EnumSource
    void findsAYearFarOffWithoutNames(Arrival arrival) {
        send(arrival, months(month -> new Sent("export " + month + ".csv", rows(month == 30 ? 510 : month, 56, 100))));

        assertThat(doubted()).containsExactly("export 30.csv");
    }

    @Test
    void twoCutFilesWithUsualOnesBetweenThemAreTwoWarnings() {
        send(Arrival.TOGETHER, months(month -> named(month, rows(month, month == 20 || month == 23 ? 28 : 84, 100))));

        assertThat(doubted()).containsExactly("2022-09.csv", "2022-12.csv");
    }

    @ParameterizedTest
    @EnumSource
    void quietSundaysBecomeAHabit(Arrival arrival) {
        send(
                arrival,
                Stream.iterate(LocalDate.of(2024, 1, 1), day -> day.plusDays(1))
                        .limit(140)
                        .map(day -> new Sent(
                                day + ".csv",
                                Collections.nCopies(day.getDayOfWeek().getValue() == 7 ? 10 : 80, day + ",100,")))
                        .toList());

        assertThat(doubted()).hasSizeLessThanOrEqualTo(arrival == Arrival.TOGETHER ? 0 : 3);
    }

    @ParameterizedTest
    @CsvSource({"TOGETHER,22,25", "TOGETHER,21,22", "TOGETHER,21,30", "OLDEST_FIRST,22,25", "NEWEST_FIRST,22,25"})
    void threeCutFilesNearEachOtherAreThreeWarnings(Arrival arrival, int second, int third) {
        List<Integer> cut = List.of(20, second, third);
        send(arrival, months(month -> named(month, rows(month, 84, 100).subList(0, cut.contains(month) ? 30 : 84))));

        assertThat(doubted())
                .containsExactlyInAnyOrderElementsOf(cut.stream()
                        .map(month -> FIRST.plusMonths(month) + ".csv")
                        .toList());
    }

    @Test
    void aQuietMonthOfEachYearIsAHabit() {
        send(Arrival.TOGETHER, months(month -> named(month, rows(month, month % 12 == 7 ? 28 : 84, 100))));

        assertThat(doubted()).isEmpty();
    }

    @Test
    void aWinterOfEachYearIsASeason() {
        send(Arrival.TOGETHER, months(month -> named(month, rows(month, 56, (month + 2) % 12 < 4 ? 3 : 300))));
        assertThat(doubted()).isEmpty();
    }

    @Test
    void anotherUnitThatLastsForYearsIsNoSeason() {
        send(Arrival.TOGETHER, months(month -> named(month, rows(month, 56, month < 14 ? 300 : 3))));
        assertThat(doubted()).hasSize(MONTHS - 14);
    }

    private static List<String> days(String first, String last, int amount) {
        return LocalDate.parse(first)
                .datesUntil(LocalDate.parse(last).plusDays(1))
                .map(day -> day + "," + amount + ",")
                .toList();
    }

    @Test
    void theShortFirstAndLastYearsOfSeveralMetersAreUsual() {
        List<Sent> files = new ArrayList<>();
        for (String meter : List.of("roof", "shed", "yard")) {
            String first = meter.equals("roof") ? "2020-01-01" : "2020-10-01";
            files.add(new Sent(meter + "/2020.csv", days(first, "2020-12-31", 100)));
            for (int year = 2021; year <= 2024; year++) {
                files.add(new Sent(meter + "/" + year + ".csv", days(year + "-01-01", year + "-12-31", 100)));
            }
            files.add(new Sent(meter + "/2025.csv", days("2025-01-01", "2025-02-20", 8)));
        }

        rents.sendTogether(files);

        assertThat(doubted()).isEmpty();
    }

    @Test
    void oneMeterWhoseYearEndsEarlyIsUnusual() {
        List<Sent> files = new ArrayList<>();
        for (String meter : List.of("roof", "shed", "yard")) {
            for (int year = 2021; year <= 2025; year++) {
                String last = meter.equals("shed") && year == 2025 ? "-02-20" : "-12-31";
                files.add(new Sent(meter + "/" + year + ".csv", days(year + "-01-01", year + last, 100)));
            }
        }

        rents.sendTogether(files);

        assertThat(doubted()).containsExactly("shed/2025.csv");
    }

    @Test
    void keepsFewProfilesOfALongHistoryButNeighboursOfAllTimes() {
        LocalDate first = LocalDate.of(2020, 1, 1);
        IntFunction<Sent> day = number -> new Sent(
                first.plusDays(number) + ".csv",
                Collections.nCopies(12, first.plusDays(number) + "," + Math.round(10 * Math.pow(1.01, number)) + ","));
        send(
                Arrival.OLDEST_FIRST,
                IntStream.range(0, 1_000).filter(n -> n != 200).mapToObj(day).toList());

        sendAlone(day.apply(200));

        assertThat(doubted()).isEmpty();
        assertThat(rents.keptProfiles()).isLessThanOrEqualTo(36 + 24 + 24);
    }

    private static List<Sent> months(IntFunction<Sent> file) {
        return IntStream.range(0, MONTHS).mapToObj(file).toList();
    }

    private static Sent named(int month, List<String> rows) {
        return new Sent(FIRST.plusMonths(month) + ".csv", rows);
    }

    /** The second date, of a lease, has nothing to do with the file's month. */
    private static List<String> rows(int month, int count, int amount) {
        LocalDate signed = LocalDate.of(1990 + month * 7 % 30, 1, 1);
        return IntStream.range(0, count)
                .mapToObj(row -> FIRST.plusMonths(month).atDay(1 + row * 28 / count) + "," + amount + "," + signed)
                .toList();
    }

    private void send(Arrival arrival, List<Sent> oldestFirst) {
        List<Sent> files = new ArrayList<>(oldestFirst);
        if (arrival == Arrival.TOGETHER) {
            files.sort((one, other) -> one.name().compareTo(other.name()));
            rents.sendTogether(files);
            return;
        }
        if (arrival == Arrival.NEWEST_FIRST) {
            Collections.reverse(files);
        } else if (arrival == Arrival.SHUFFLED) {
            Collections.shuffle(files, new Random(3));
        }
        files.forEach(this::sendAlone);
    }

    private void sendAlone(Sent file) {
        rents.sendTogether(List.of(file));
    }

    private List<String> doubted() {
        return rents.doubted().stream()
                .map(doubt -> doubt.profile().file().name())
                .toList();
    }
}
