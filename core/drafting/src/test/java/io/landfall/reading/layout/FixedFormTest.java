package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.upgrade.dataset.NewProperties;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.reading.title.SimilarSenders;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FixedFormTest {
    private static final String TITLE = "Depot: East\nPeriod: May 2025\n\n";
    private static final String TABLE = """
            Indicator;Line code;Unit;This month;Year to date
            Opening balance;05;EUR;17;11
            Wages;10;EUR;731;3107
            of which overtime;11;EUR;58;203
            Fuel;20;EUR;412;1999
            Total;30;EUR;1143;5106
            Headcount;40;people;12;x
            Late trips;50;%;3;4
            """;

    private static ContractDraft draft(String text) throws IOException {
        return Reading.draft(Reading.file("costs.csv", Reading.utf8(text)));
    }

    @Test
    void keepsAllLinesAndAddsNoneToAnother() throws IOException {
        DatasetContract contract = draft(TITLE + TABLE).contract();
        TotalRules rules = TotalRules.of(contract);

        assertThat(Reading.of(contract, TITLE + TABLE).rows())
                .hasSize(7)
                .contains("Total|30|EUR|1143|5106|East|2025-05-31");
        assertThat(rules.measure("this_month").per()).containsExactly("indicator", "line_code", "unit");
        assertThat(rules.measures())
                .extracting(Measure::summary)
                .containsExactly(Measure.Summary.SUM, Measure.Summary.LAST);
        assertThat(rules.form().orElseThrow().last()).containsExactly("Headcount, 40, people");
        assertThat(rules.form().orElseThrow().unsummed()).containsExactly("Late trips, 50, %");
        assertThat(rules.form().orElseThrow().first()).containsExactly("Opening balance, 05, EUR");
    }

    @ParameterizedTest
    @CsvSource({
        "Herd before;Born;Lost;Herd after, 431;20;9;442, first sum sum last",
        "Opening stock;New assets;Lost;Left, 77;20;9;88, first sum sum last",
        "Было;Прибыло;Выбыло;На конец месяца, 77;20;9;88, first sum sum last",
        "Fees;Grants;Wages;Surplus, 77;20;9;88, sum sum sum sum",
        "Herd before;Born;Lost;Herd after, 431;20;9;500, sum sum sum sum"
    })
    void findsBalancesByTheirFiguresInLinesAndInColumns(String names, String june, String expected) throws IOException {
        List<String> labels = List.of(names.split(";", -1));
        TotalRules down = twoMonths(
                june,
                figures -> IntStream.range(0, 4)
                        .mapToObj(i -> labels.get(i) + ";" + (i + 1) + "0;" + figures.split(";", -1)[i] + "\n")
                        .collect(Collectors.joining("", "Indicator;Line code;Value\n", "")));
        TotalRules across = twoMonths(
                june,
                figures -> "Indicator;Line code;" + names + "\nSheep;10;" + figures
                        + "\nGoats;20;7;0;0;7\nCows;30;5;0;0;5\n");

        FixedForm form = down.form().orElseThrow();
        assertThat(form.lines()).map(form::ruleOf).containsExactly(expected.split(" ", -1));
        assertThat(across.contract().columns().subList(2, 6))
                .map(column -> across.measure(column.name()).summary().name().toLowerCase(Locale.ROOT))
                .containsExactly(expected.split(" ", -1));
    }

    private static TotalRules twoMonths(String june, Function<String, String> table) throws IOException {
        return TotalRules.of(Reading.draft(
                        Reading.file("1.csv", Reading.utf8(TITLE + table.apply("412;31;12;431"))),
                        Reading.file("2.csv", Reading.utf8(TITLE.replace("May", "June") + table.apply(june))))
                .contract());
    }

    @Test
    void readsAWorkbookWithFormulasAndSignatures() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("1")
                .row("Утверждена приказом от 12.01.2021")
                .row("Отчёт филиала Волга за май 2025 г.")
                .row()
                .row("Наименование показателя", "Код строки", "За месяц", "С начала года")
                .row("А", "Б", 1, 2)
                .row("Всего", 100, new WrittenBook.Formula("SUM(C8:C9)", 1143), 5106)
                .row("в том числе:")
                .row("  зарплата", 110, 731, 3107)
                .row("  топливо", 120, 412, 1999)
                .row("Итого по займам", 200)
                .row()
                .row("Руководитель", "", "Орлов");

        assertThat(Reading.of(Reading.draft(Reading.file("a.xlsx", book.xlsx())).contract(), book)
                        .rows())
                .startsWith("Всего|100|1143|5106|Волга|2025-05-31")
                .endsWith("топливо|120|412|1999|Волга|2025-05-31", "Итого по займам|200|||Волга|2025-05-31");
    }

    @Test
    void severalFilesShowASenderWithoutALabel() throws IOException {
        ContractDraft draft = Reading.draft(
                Reading.file("1.csv", Reading.utf8("Costs for May 2025\nHill Farm\n\n" + TABLE)),
                Reading.file("2.csv", Reading.utf8("Costs for May 2025\nLake Farm\n\n" + TABLE)));

        assertThat(draft.contract().senders().names()).containsExactly("Hill Farm", "Lake Farm");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Fuel;20;EUR   | Fuel;20;USD  | new are 'Fuel, 20, USD'; missing are 'Fuel, 20, EUR'
            Fuel.*\\n     | ""           | missing are 'Fuel, 20, EUR'
            (Fuel.*\\n)   | $1$1         | more than once
            """)
    void asksAboutOtherLines(String line, String other, String words) throws IOException {
        assertThat(Reading.question(draft(TITLE + TABLE).contract(), TITLE + TABLE.replaceFirst(line, other))
                        .text()
                        .english())
                .contains(words);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Q1 2025",
                "January–March 2025",
                "quarter ended 31 March 2025",
                "2025 Jan-Mar",
                "November 2024 to January 2025",
                "3 месяца 2025",
                "01.01.2025 - 31.03.2025",
                "01.01-31.03.2025",
                "с 1 января по 31 марта 2025"
            })
    void asksAboutAQuarterAmongMonths(String period) throws IOException {
        Question question =
                Reading.question(draft(TITLE + TABLE).contract(), TITLE.replace("May 2025", period) + TABLE);

        assertThat(question.text().english()).contains("3-month form among 1-month forms");
        assertThat(question.choices().get(0).value()).isEqualTo(Question.REFUSE);
    }

    @ParameterizedTest
    @CsvSource({
        "May 2025, 01.02.2025 - 28.02.2025",
        "May 2025, 30.06.2025",
        "May 2025, 01.03–31.03.2025",
        "12.05.2025, 13.05.2025",
        "H1 2025, H2 2025",
        "Q1 2025, April-June 2025",
        "05.05.2025 - 11.05.2025, 26.05.2025 - 01.06.2025"
    })
    void readsAPeriodOfTheDraftedLength(String first, String next) throws IOException {
        DatasetContract contract =
                draft(TITLE.replace("May 2025", first) + TABLE).contract();

        assertThat(Reading.of(contract, TITLE.replace("May 2025", next) + TABLE).rows())
                .hasSize(7);
    }

    @ParameterizedTest
    @CsvSource({"Eats, 0, East", "Eats, 1, Eats", "Far East, 0, Far East", "East Ltd, 0, East", "East Ltd, 1, East Ltd"
    })
    void asksAboutASimilarSender(String written, int answer, String stored) throws IOException {
        assertThat(Reading.answered(draft(TITLE + TABLE).contract(), TITLE.replace("East", written) + TABLE, answer)
                        .rows())
                .contains("Fuel|20|EUR|412|1999|" + stored + "|2025-05-31");
    }

    @ParameterizedTest
    @CsvSource({
        "Филиал в г. Пскове, true",
        "Pskovskiy filial, true",
        "Пскоский филиал АО «Северсвет», true",
        "Псков, true",
        "Тверской филиал АО «Северсвет», false",
        "Филиал в г. Твери, false"
    })
    void knowsOtherSpellingsOfABranch(String name, boolean resembles) {
        assertThat(SimilarSenders.resemble(name, "Псковский филиал АО «Северсвет»"))
                .isEqualTo(resembles);
    }

    @ParameterizedTest
    @CsvSource({"Harbour, Harbuor, 1", "School 11, School 12, 2", "North Yard, South Yard, 2", "Yard A, Yard B, 2"})
    void draftsOneOfTwoSimilarSenders(String one, String other, int senders) throws IOException {
        ContractDraft draft = Reading.draft(
                Reading.file("1.csv", Reading.utf8(TITLE.replace("East", one) + TABLE)),
                Reading.file("2.csv", Reading.utf8(TITLE.replace("East", other) + TABLE)));

        assertThat(draft.contract().senders().names()).hasSize(senders);
    }

    @ParameterizedTest
    @CsvSource({
        "May 2025, 01.03.2025–30.03.2025",
        "May 2025, 01.03–30.03.2025",
        "May 2025, 16–31 March 2025",
        "May 2025, 30.03.2025",
        "Q1 2025, Q1–Q2 2025",
        "Q1 2025, I-II квартал 2025",
        "Q1 2025, February-April 2025",
        "2024, first half 2025"
    })
    void asksAboutAnInexactPeriod(String first, String next) throws IOException {
        DatasetContract contract =
                draft(TITLE.replace("May 2025", first) + TABLE).contract();
        Question question = Reading.question(contract, TITLE.replace("May 2025", next) + TABLE);

        assertThat(question.subject()).isEqualTo("period");
        assertThat(question.choices().get(0).value()).isEqualTo(Question.REFUSE);
    }

    @ParameterizedTest
    @CsvSource({"Cash at bank, true", "Запасы, true", "Trade receivables, true", "Purchase of assets, false"})
    void addsNoBalanceOverTime(String line, boolean isBalance) throws IOException {
        TotalRules rules =
                TotalRules.of(draft(TITLE + TABLE.replace("Fuel", line)).contract());

        assertThat(rules.form().orElseThrow().takesLast(line + ", 20, EUR")).isEqualTo(isBalance);
    }

    @ParameterizedTest
    @CsvSource({
        "Average headcount;Hours;Pay at basic rate (EUR);Average wage (EUR)",
        "Средняя численность (чел.);Отработано;Оклад и тариф (руб.);Средняя зарплата (руб.)"
    })
    void averagesAHeadcountAndLeadsWithTheMoneyOfTheTotalLine(String headers) throws IOException {
        TotalRules rules = TotalRules.of(
                draft(TITLE + "Indicator;Line code;" + headers + "\n" + """
                        Managers;10;2;310;9000;4500
                        Clerks;20;3;470;6000;2000
                        Drivers;30;5;830;15000;3000
                        Total;40;10;1610;30000;3000
                        """).contract());
        List<Column> figures = rules.contract().columns().subList(2, 6);

        assertThat(figures)
                .map(column -> rules.measure(column.name()).summary())
                .containsExactly(
                        Measure.Summary.AVERAGED, Measure.Summary.SUM, Measure.Summary.SUM, Measure.Summary.NONE);
        assertThat(rules.total()).contains(figures.get(2).name());
        assertThat(rules.form().orElseThrow().headlineLine()).contains("Total, 40");
    }

    @Test
    void averagesALineWithAnAverageHeadcount() throws IOException {
        DatasetContract contract =
                draft(TITLE + TABLE.replace("Headcount", "Average headcount")).contract();

        assertThat(TotalRules.of(contract).form().orElseThrow().averaged())
                .containsExactly("Average headcount, 40, people");
    }

    @Test
    void shortensTheLongNameOfASender() throws IOException {
        String name = "Municipal Institution for the Upkeep of Roads and Bridges of the Eastern Hills";
        DatasetContract contract = draft(TITLE.replace("East", name) + TABLE).contract();

        assertThat(contract.senders().ofRows(List.of("depot"), List.of(List.of(Optional.of(name)))))
                .contains("…the Upkeep of Roads and Bridges of the Eastern Hills");
    }

    @Test
    void anotherSpellingIsTheSameLine() throws IOException {
        assertThat(Reading.of(draft(TITLE + TABLE).contract(), TITLE + TABLE.replace("Fuel;20", "- fuel:;020"))
                        .rows())
                .hasSize(7);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Item;Code;Unit;Quantity;Year to date\nfig;1;kg;4;9\noil;2;l;7;30\ntea;3;pcs;1;8\n",
                "Indicator;Day;Value\npH;2025-05-01;7\niron;2025-05-02;3\nlead;2025-05-03;1\n",
                "Indicator;Well;Value\npH;a;7\niron;a;3\npH;b;6\niron;b;1\n"
            })
    void anOrdinaryTableIsNoForm(String table) throws IOException {
        assertThat(TotalRules.of(draft(TITLE + table).contract()).form()).isEmpty();
    }

    @Test
    void release11GetsNoTotalOfAForm() throws IOException {
        DatasetContract contract = draft(TITLE + TABLE).withoutNewProperties().contract();

        assertThat(NewProperties.of(contract)).isEmpty();
        assertThat(TotalRules.of(contract).measures()).isEmpty();
    }
}
