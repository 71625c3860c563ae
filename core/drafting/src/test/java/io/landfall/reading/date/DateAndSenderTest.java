package io.landfall.reading.date;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.layout.Reading;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file beside the others of its dataset. The title of a file stands for its bytes, unless a test gives these. */
class DateAndSenderTest {
    private static final String COLUMNS = "{name: item, logicalType: string}, {name: pieces, logicalType: integer}";
    private static final String SENDERS = "senders: [{name: Hill}, {name: Lake}, {name: Lake View}]";

    private final List<DatedFile> stored = new ArrayList<>();
    private DatasetContract contract = datedBy("file");

    private static DatasetContract datedBy(String place) {
        return Reading.contract(
                COLUMNS + ", {name: as_of, logicalType: date}",
                "reading: ask",
                SENDERS,
                "series: {kind: additions, date: " + place + ", dateColumn: as_of}");
    }

    private Inspection inspect(String path, String title) throws IOException {
        String text = (title.isEmpty() ? "" : title + "\n\n") + "item,pieces\nbolt,4\nnut,7\n";
        return new InspectContent(contract, Long.MAX_VALUE)
                .inspect(Reading.file(path, Reading.utf8(text)).original());
    }

    private void store(String path, String title) throws IOException {
        Inspection found = inspect(path, title);
        DatedFile.Content content = new DatedFile.Content(found.layout(), found.parameters());
        stored.add(new DatedFile(
                contract, path, sender(path), path, FileDates.unasked(contract, path, content), () -> content));
    }

    private String sender(String path) {
        return contract.senders().ofPath(path).orElse("");
    }

    private Inspection land(String path, String title, String bytes, Map<String, String> answers) throws IOException {
        Arrival arrival = new Arrival(path, sender(path), bytes, Instant.parse("2027-02-03T10:00:00Z"), () -> stored);
        return FileDates.pinned(
                contract, arrival, new SenderCheck(contract).checked(arrival, inspect(path, title), answers), answers);
    }

    private Inspection land(String path, String title) throws IOException {
        return land(path, title, "new", Map.of());
    }

    private Question question(String path, String title) {
        return catchThrowableOfType(UnreadableFileException.class, () -> land(path, title))
                .question()
                .orElseThrow();
    }

    private String date(Inspection found) {
        return FileDates.stated(contract, "", found.parameters()).orElseThrow().toString();
    }

    private static List<Check.State> states(Inspection found) {
        return found.layout().orElseThrow().checks().stream()
                .filter(check -> check.kind() == Check.Kind.DATE_AND_SENDER)
                .map(Check::state)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            file   | bolts.csv            | Stock as of 16.03.2025 | 2025-03-16
            file   | 2025-03-16/bolts.csv | ''                     | 2025-03-16
            title  | bolts May 2025.csv   | Bolts                  | 2025-05-31
            folder | bolts 2025-05.csv    | ''                     | 2025-05-31
            """)
    void anotherPlaceDatesAFile(String place, String path, String title, String date) throws IOException {
        contract = datedBy(place);

        assertThat(date(land(path, title))).isEqualTo(date);
    }

    @Test
    void aDayThatIsInAllTitlesDatesNoFile() throws IOException {
        store("2025-01.csv", "Tariff as of 01.07.2020");
        store("2025-02.csv", "Tariff as of 01.07.2020");

        assertThat(question("bolts.csv", "Tariff as of 01.07.2020").recommended())
                .isEmpty();
        assertThat(date(land("2025-03.csv", "Tariff as of 01.07.2020"))).isEqualTo("2025-03-31");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2020 2021 2022          | bolts newest | 2023-12-31T00:00
            2025-01 2025-03         | 2025/newest  | 2025-04-30T00:00
            2025-01 2025-03         | 2019/newest  |
            2025-01 2025-02 2025-04 | bolts        | 2025-03-31T00:00
            2025-01 2025-02 2025-04 | bolts old    |
            2025-01 2025-02 2025-03 | bolts        |
            2025-01 2025-02 2025-03 | bolts April  | 2025-04-30T00:00
            2025-03-03 2025-03-10   | текущий      | 2025-03-17T00:00
            """)
    void neighboursMayRecommendADate(String names, String name, String date) throws IOException {
        for (String each : names.split(" ", -1)) {
            store("bolts " + each + ".csv", "");
        }

        Question asked = question(name + ".csv", "");

        assertThat(asked.recommended().map(Choice::value)).isEqualTo(Optional.ofNullable(date));
        assertThat(Choices.canLast(asked, asked.likeliest())).isFalse();
        assertThat(asked.id()).isNotEqualTo(question("other.csv", "").id());
        stored.clear();
        assertThat(date(land(
                        name + ".csv",
                        "",
                        "new",
                        Map.of(asked.id(), asked.likeliest().value()))))
                .isEqualTo(asked.likeliest().value().substring(0, 10));
    }

    @Test
    void aSenderWithOneFileDeliversAsOftenAsTheOthers() throws IOException {
        for (String path : List.of("Hill/2025-01.csv", "Lake/2025-01.csv", "Lake/2025-02.csv")) {
            store(path, "");
        }

        assertThat(question("Hill/latest.csv", "").recommended().map(Choice::value))
                .contains("2025-02-28T00:00");
    }

    @Test
    void aCopyIsRecommendedTheDateOfItsOriginal() throws IOException {
        store("2025-01.csv", "");
        store("2025-02.csv", "");

        assertThat(catchThrowableOfType(
                                UnreadableFileException.class, () -> land("latest.csv", "", "2025-02.csv", Map.of()))
                        .question()
                        .flatMap(Question::recommended)
                        .map(Choice::value))
                .contains("2025-02-28T00:00");
    }

    @ParameterizedTest
    @CsvSource({"title, bolts June 2025", "title, bolts June", "title, 30.06.2025", "file, bolts June 2025"})
    void aFileWithLastMonthsTitleAsksAndIsRecommendedTheFreeMonth(String place, String name) throws IOException {
        contract = datedBy(place);
        store("bolts May 2025.csv", "Report for May 2025");

        Question asked = question(name + ".csv", "Report for May 2025");

        Map<String, String> answer =
                Map.of(asked.id(), asked.recommended().orElseThrow().value());
        assertThat(date(land(name + ".csv", "Report for May 2025", "new", answer)))
                .isEqualTo("2025-06-30");
    }

    @Test
    void yesterdaysTitleAsksIfItWouldTakeYesterdaysPlace() throws IOException {
        contract = datedBy("title");
        store("2025-05-14.csv", "Stock as of 14.05.2025");

        assertThat(question("2025-05-15.csv", "Stock as of 14.05.2025").recommended())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            title | export 2025-06-01.csv        | Report for May 2025
            title | export 2025-07-12.csv        | Report for May 2025
            title | bolts 2025.csv               | Report for May 2025
            title | bolts FY2026.csv             | Report for May 2025
            title | bolts May 2025.csv           | Stock as of 01.06.2025
            title | bolts February 2025.csv      | Report for Q1 2025
            title | 2025-06/bolts.csv            | Report for May 2025
            title | 2021-01/bolts May 2025.csv   | Report for May 2025
            file  | 2025-06/bolts May 2025.csv   | ''
            """)
    void usualHabitsPass(String place, String path, String title) throws IOException {
        contract = datedBy(place);

        assertThat(states(land(path, title))).containsExactly(Check.State.HOLDS);
    }

    @Test
    void namesThatAlwaysHaveTheNextMonthPass() throws IOException {
        contract = datedBy("title");
        store("sent in May 2025.csv", "Report for April 2025");

        assertThat(date(land("sent in June 2025.csv", "Report for May 2025"))).isEqualTo("2025-05-31");
    }

    @ParameterizedTest
    @CsvSource({"Hill/Lake 2025-05.csv, ''", "2025/Hill/2025-05.csv, Depot Lake", "Lake/Lake View 2025-05.csv, ''"})
    void theNameOfAnotherSenderAsksWithoutAdvice(String path, String title) {
        Question asked = question(path, title);

        assertThat(asked.kind()).isEqualTo(Question.Kind.FOREIGN_ROWS);
        assertThat(asked.recommended()).isEmpty();
    }

    @Test
    void anotherSenderMayBeNamedBesideTheOwnOrInEachFile() throws IOException {
        assertThat(states(land("Hill/Hill to Lake 2025-05.csv", ""))).containsExactly(Check.State.HOLDS);
        assertThat(states(land("Hill/Lakeside 2025-05.csv", ""))).isEmpty();

        store("Hill/2025-04.csv", "To Lake");
        assertThat(states(land("Hill/2025-05.csv", "To Lake"))).isEmpty();
    }

    @Test
    void withoutASeriesTheOtherSenderOnlyFailsTheCheck() throws IOException {
        contract = Reading.contract(COLUMNS, "reading: ask", SENDERS);

        assertThat(states(land("Hill/Lake.csv", ""))).containsExactly(Check.State.FAILS);
    }

    @ParameterizedTest
    @CsvSource({
        "2025/Hill/a.csv, Hill",
        "reports/2025/05/lake/a.csv, Lake",
        "Hill/Lake/a.csv, Hill",
        "2025/Hill/Lake/a.csv, Hill",
        "2025/Hill, ''"
    })
    void theOutermostFolderOfASenderDecides(String path, String sender) {
        assertThat(sender(path)).isEqualTo(sender);
    }
}
