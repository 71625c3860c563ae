package io.landfall.drafting.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.recording.TimeBase.Unit;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.SampleSize;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.BytesOriginal;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.layout.Reading;
import io.landfall.rows.inspection.InspectContent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which tables are recordings, and what happens to later runs. */
class DraftRecordingTest {
    private final List<String> asked = new ArrayList<>();
    private final Random random = new Random(7);

    static String table(String head, IntFunction<String> row) {
        return IntStream.range(0, 60).mapToObj(row).collect(Collectors.joining("\n", head + "\n", "\n"));
    }

    private static String wave(int row) {
        return String.format(Locale.ROOT, "%.2f", 40 + 30 * Math.sin(row / 9.0));
    }

    private static String clock(int seconds) {
        return "%tT".formatted(LocalTime.of(23, 59, 50).plusSeconds(seconds));
    }

    private static String run(String... channels) {
        return table(
                "Time (s)," + String.join(",", channels),
                row -> row / 10.0 + ("," + wave(row)).repeat(channels.length));
    }

    static SourceFile file(String name, byte[] content) {
        return new SourceFile(name, new BytesOriginal(content), Instant.parse("2026-09-01T00:00:00Z"), Map.of(), "");
    }

    private DatasetContract draft(String... texts) throws IOException {
        List<FileSample> samples = new ArrayList<>();
        for (String text : texts) {
            SourceFile file = file("run-" + samples.size() + ".csv", text.getBytes(StandardCharsets.UTF_8));
            samples.add(FileSample.read(file, CsvDialect.FIND_CHARSET, SampleSize.ALL, List.of()));
        }
        return TableDraft.of(samples, "runs", "", this::answer).contract();
    }

    private Optional<Question.Choice> answer(Question question) {
        asked.add(question.text().code());
        return Optional.of(question.likeliest());
    }

    private Recording recording(String... texts) throws IOException {
        return Recording.of(draft(texts)).orElseThrow();
    }

    private static Inspection inspect(DatasetContract contract, String text) throws IOException {
        return new InspectContent(contract, Long.MAX_VALUE)
                .inspect(new BytesOriginal(text.getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({
        "Time (s), 0, 0.05, s, 0",
        "t, 0, 0.5, s, 0",
        "time/min, 0, 2, min, 0",
        "Время [мс], 0, 20, ms, 0",
        "TimeUS, 1500000000, 2500, us, 0",
        "timestamp, 1500000000, 4000, us, 1",
        "time, 310, 100, ms, 1",
        "timestamp, 1780000000, 0.25, s since 1970, 0",
        "timestamp, 1780000000000000, 10000, us since 1970, 0",
        "time, 1780000000000000000, 10000000, ns since 1970, 0"
    })
    void findsElapsedTimeAndAsksOnlyForAUnitThatNothingShows(
            String header, BigDecimal first, BigDecimal step, String unit, int questions) throws IOException {
        Recording run = recording(
                table(header + ",Probe", row -> first.add(step.multiply(BigDecimal.valueOf(row))) + "," + wave(row)));

        assertThat(((TimeBase.Elapsed) run.time()).declaredUnit()).isEqualTo(unit);
        assertThat(run.plots()).containsExactly("probe");
        assertThat(asked).hasSize(questions);
    }

    @Test
    void takesRepeatedTimesOverMidnightWithStatusWordsAndASlowChannel() throws IOException {
        Recording run = recording(table(
                "Clock,Valve,Level (mm),oil_degC",
                row -> clock(row / 4) + (row < 25 ? ",open," : ",shut,") + wave(row) + ","
                        + (row % 10 == 0 ? 70 + row : "")));

        assertThat(run.time()).isEqualTo(new TimeBase.TimeOfDay("clock", Optional.empty()));
        assertThat(run.channels()).extracting(Column::type).containsOnly(new ColumnType.Float64());
        assertThat(run.channels()).map(column -> column.unit().orElse("")).containsExactly("mm", "degC");
    }

    @Test
    void showsNoCountersClocksOrConstants() throws IOException {
        Recording run = recording(table(
                "N,Step time (s),Test time (s),Supply (V),Gap (mm)",
                row -> row + "," + row % 40 / 2.0 + "," + row / 2.0 + ",24," + wave(row)));

        assertThat(run.time()).isEqualTo(new TimeBase.Elapsed("test_time", Unit.SECONDS, false));
        assertThat(run.plots()).containsExactly("gap");
    }

    @ParameterizedTest
    @CsvSource({"Sample rate: 2 kHz, 2000", "Interval (ms): 20, 50", "Частота опроса 12.5 Гц, 12.5"})
    void takesTheRateFromTheTitleAndAsksAboutAnotherOne(String title, BigDecimal rate) throws IOException {
        String rows = table("\nLeft (N),Right (N)", row -> wave(row) + "," + wave(2 * row));
        DatasetContract contract = draft(title + rows);

        assertThat(Recording.rateOf(contract)).contains(rate);
        assertThat(inspect(contract, title + rows).growth()).isEmpty();
        assertThatThrownBy(() -> inspect(contract, "Sample rate: 7 Hz" + rows)).hasMessageContaining("states 7 rows");
    }

    @Test
    void takesNoOfficeTableForARecording() throws IOException {
        int[] events = random.ints(60, 20, 3_000).sorted().toArray();
        List<String> names = List.of("North", "South", "East");
        for (String table : List.of(
                table("Time,Amount,Quantity", row -> clock(row) + "," + wave(row) + "," + (1 + row % 4)),
                table("Time,Duration (s)", row -> clock(events[row]) + "," + random.nextInt(600)),
                table("Time,Gate,Weight (kg)", row -> clock(events[row]) + "," + names.get(row % 3) + "," + wave(row)),
                table("Time,Station,Temperature", row -> clock(row / 3) + "," + names.get(row % 3) + "," + wave(row)),
                table("Time,Status,Bytes", row -> clock(row / 5) + ",200," + random.nextInt(9_000)),
                table("Place,Time (s),Age", row -> row + "," + events[row] + "," + random.nextInt(18, 70)),
                table(
                        "Hours,Minutes,Seconds,Age",
                        row -> clock(events[row]).replace(':', ',') + "," + random.nextInt(18, 70)),
                table("Hour,Minute,Second,Amount", row -> clock(row).replace(':', ',') + "," + wave(row)),
                table("T,Density", row -> (270.5 + row) + "," + wave(row)),
                table("Time,Population", row -> (1960 + row) + "," + wave(row)),
                table("Rate: 12\nLength (m),Width (m)", row -> wave(row) + "," + wave(2 * row)))) {
            assertThat(Recording.of(draft(table))).as(table).isEmpty();
        }
    }

    @Test
    void channelsComeAndGoWithoutAQuestion() throws IOException {
        DatasetContract contract = draft(run("Torque (Nm)", "Oil (°C)"), run("Torque (Nm)", "Water (°C)"));

        assertThat(asked).isEmpty();
        assertThat(contract.columns()).extracting(Column::name).containsExactly("time", "torque", "oil", "water");
        assertThat(inspect(contract, run("Exhaust (°C)", "Torque (Nm)")).growth())
                .map(growth -> growth.subject() + " " + growth.value())
                .containsExactly("Exhaust (°C) number");
        assertThatThrownBy(() -> inspect(contract, run("Torq (Nm)", "Oil (°C)")))
                .hasMessageContaining("'Torq (Nm)'");
    }

    @Test
    void theFilesOfAZipAreChannelsOfOneRun() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String channel : List.of("Thrust", "Flow")) {
                zip.putNextEntry(new ZipEntry(channel + ".csv"));
                zip.write(run(channel).getBytes(StandardCharsets.UTF_8));
            }
        }
        ContractDraft draft = ContractDraft.of(
                List.of(file("run.zip", bytes.toByteArray())), "", CsvDialect.FIND_CHARSET, this::answer);

        assertThat(draft.contract().columns()).extracting(Column::name).containsExactly("time", "thrust", "flow");
        assertThat(draft.waiting()).isEmpty();
        assertThat(draft.trial().rows()).isEqualTo(120);
        assertThat(asked).isEmpty();
    }

    @Test
    void asksAboutARunThatCountsItsTimeInAnotherUnit() throws IOException {
        DatasetContract contract = draft(table("time,q1,q2,q3", row -> 5_000 * row + ("," + wave(row)).repeat(3)));

        assertThat(asked).containsExactly("run.unit");
        assertThatThrownBy(() ->
                        inspect(contract, table("time,q1,q2,q3", row -> row / 4.0 + ("," + wave(row)).repeat(3))))
                .hasMessageContaining("suggest another unit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"S/No", "S.No.", "s/n", "S #", "Time step"})
    void takesNoCounterForTheTime(String counter) throws IOException {
        Recording run = recording(
                table(counter + ",A_Time[s],A_Load[kN]", row -> (1 + 5 * row) + ".0," + row / 4.0 + "," + wave(row)));

        assertThat(run.time()).isEqualTo(new TimeBase.Elapsed("a_time", Unit.SECONDS, false));
        assertThat(run.plots()).containsExactly("a_load");
    }

    @ParameterizedTest
    @CsvSource({"A_Temps[s], SECONDS", "Tiempo (ms), MILLISECONDS", "Czas/min, MINUTES", "Длительность [с], SECONDS"})
    void findsATimeByItsUnitInAnyLanguageAndPlace(String header, Unit unit) throws IOException {
        Recording run = recording(
                table("S/No," + header + ",Load[kN]", row -> (1 + 5 * row) + ".0," + row / 4.0 + "," + wave(row)));

        assertThat(run.time())
                .isInstanceOfSatisfying(
                        TimeBase.Elapsed.class, time -> assertThat(time.unit()).isEqualTo(unit));
        assertThat(run.plots()).containsExactly("load");
    }

    @Test
    void takesNoDurationAndNoHourMeterForTheTime() throws IOException {
        String laps = table("Lap,Result (s),Load[kN]", row -> row + "," + (60 + row * 7 % 11) + "," + wave(row));
        String days = table(
                "Day,Meter (h),Load[kN]",
                row -> LocalDate.of(2026, 1, 1).plusDays(row) + "," + 24 * row + "," + wave(row));
        String both = table("Meter (s),Time (s),Load[kN]", row -> (500 + row) + "," + row + "," + wave(row));

        assertThat(Recording.of(draft(laps))).isEmpty();
        assertThat(Recording.of(draft(days))).isEmpty();
        assertThat(recording(both).time().column()).isEqualTo("time");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Hour,Minute,Second",
                "Hours,Minutes,Seconds",
                "hh,mm,ss",
                "Час,Минута,Секунда",
                "utc_h,utc_min,utc_s"
            })
    void computesATimeFromItsParts(String parts) throws IOException {
        DatasetContract contract =
                draft(table(parts + ",Probe", row -> clock(row).replace(':', ',') + "," + wave(row)));

        Recording run = Recording.of(contract).orElseThrow();
        assertThat(run.time()).isEqualTo(new TimeBase.TimeOfDay("time", Optional.empty()));
        assertThat(contract.evaluation().formulaOf("time")).contains("TIME([" + parts.replace(",", "], [") + "])");
        assertThat(run.plots()).containsExactly("probe");
        assertThat(asked).isEmpty();
    }

    @Test
    void readsPartsOfATimeWithZerosInFrontAndAsksAboutAMissingOne() throws IOException {
        String log = table("Hour,Minute,Second,Probe", row -> clock(row).replace(':', ',') + "," + wave(row));
        DatasetContract contract = draft(log);

        assertThat(Reading.of(contract, log).rows())
                .hasSize(60)
                .last()
                .asString()
                .endsWith("|00:00:49");
        assertThat(Reading.question(contract, log.replace("Hour", "Std")).kind())
                .isEqualTo(Question.Kind.COLUMN);
    }

    @Test
    void takesADateAndMillisecondsBesideTheParts() throws IOException {
        DatasetContract contract = draft(table(
                "Day,h,min,s,ms,Probe", row -> "2026-05-04,9,30," + row / 4 + "," + row % 4 * 250 + "," + wave(row)));

        assertThat(Recording.timeOf(contract)).contains(new TimeBase.TimeOfDay("time", Optional.of("day")));
        assertThat(contract.evaluation().formulaOf("time")).contains("TIME([h], [min], [s] + [ms] / 1000)");
    }

    @Test
    void takesNoHourMeterForTheTime() throws IOException {
        Recording run =
                recording(table("Tijd,Torque,Service time", row -> row / 3 + "," + wave(row) + "," + (700 + row / 40)));

        assertThat(run.time().column()).isEqualTo("tijd");
    }

    @Test
    void takesFastSwingsAtASteadyRateButNoIndependentNumbers() throws IOException {
        Recording run = recording(table("time,a,b", row -> 50_000 * row + "," + wave(7 * row) + "," + wave(8 * row)));

        assertThat(run.time()).isEqualTo(new TimeBase.Elapsed("time", Unit.MICROSECONDS, false));
        assertThat(Recording.of(draft(table("time,a", row -> 5 * row + "," + random.nextInt(900) / 10.0))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"q0, false", "Q5, false", "Plan, true"})
    void takesNoNumberedColumnsForQuarters(String further, boolean isAsked) throws IOException {
        draft(table("Name,Q1,Q2,Q3,Q4," + further, row -> "part " + row + ("," + wave(row)).repeat(5)));

        assertThat(asked.contains("sheet.cross")).isEqualTo(isAsked);
    }
}
