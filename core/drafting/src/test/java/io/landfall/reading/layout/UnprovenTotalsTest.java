package io.landfall.reading.layout;

import static io.landfall.reading.layout.SecondLookTest.SERIES;
import static io.landfall.reading.layout.SecondLookTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Totals that include more than their table lists. */
class UnprovenTotalsTest {
    private static final String HEADER = "name,pieces,amount\n";
    private static final String FRUIT =
            "plum,17,1088.41\npear,19,2203.77\nfig,15,1061.06\nlime,11,1140.12\nkiwi,23,3170.55\n";
    private static final String TOP_FRUIT = "Top five,85,8663.91\n";
    private static final String TEAS = "green,12,410.25\nblack,31,977.13\nwhite,14,655.48\n";
    private static final String TOP_TEAS = "Top three,57,2042.86\n";
    private static final String COMPANY = "Company,412,40917.20\n";
    private static final String UNRANKED = "melon,2,130.50\nquince,3,77.10\n";
    private static final String BRANCHES =
            "Orchards,290,31002.75\n" + TOP_FRUIT + FRUIT + "Gardens,96,5120.33\n" + TOP_TEAS + TEAS;

    /** Reads a text, and answers each of its questions with "leave out". */
    private static Reading leavingOut(String text, Map<String, String> answers) throws IOException {
        try {
            return Reading.of(SERIES, Reading.utf8(text), answers);
        } catch (UnreadableFileException e) {
            assertThat(answers.put(e.question().orElseThrow(() -> e).id(), "leave-out"))
                    .isNull();
            return leavingOut(text, answers);
        }
    }

    private static DatasetContract draft(String text) throws IOException {
        return Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                COMPANY + TOP_FRUIT + FRUIT,
                COMPANY + FRUIT + TOP_FRUIT,
                FRUIT + TOP_FRUIT + COMPANY,
                FRUIT + "Total " + TOP_FRUIT + COMPANY
            })
    void asksAboutATotalBesideTheSumOfTheLargestRows(String body) throws IOException {
        Question question = Reading.question(SERIES, HEADER + body);

        assertThat(question.text().english()).contains("(Company)");
        assertThat(question.recommended()).isEmpty();
        assertThat(names(leavingOut(HEADER + body, new HashMap<>()))).isEqualTo("plum pear fig lime kiwi");
        assertThat(names(Reading.of(SERIES, Reading.utf8(HEADER + body), Map.of(question.id(), "keep"))))
                .contains("Company");
    }

    @ParameterizedTest
    @ValueSource(strings = {COMPANY + TOP_FRUIT + FRUIT + TOP_TEAS + TEAS, BRANCHES, COMPANY + BRANCHES})
    void leavesOutTheTotalsOfSeveralLists(String body) throws IOException {
        assertThat(names(leavingOut(HEADER + body, new HashMap<>())))
                .isEqualTo("plum pear fig lime kiwi green black white");
    }

    @Test
    void findsTheTotalOfOneRankingAmongSeveral() throws IOException {
        String text = HEADER + BRANCHES.substring(BRANCHES.indexOf(TOP_FRUIT));

        assertThat(names(leavingOut(text, new HashMap<>()))).isEqualTo("plum pear fig lime kiwi green black white");
    }

    @Test
    void findsTheTotalBesideARest() throws IOException {
        String text = HEADER + COMPANY + TOP_FRUIT + FRUIT + "Other fruit,3,120.50\n";

        assertThat(names(leavingOut(text, new HashMap<>()))).isEqualTo("plum pear fig lime kiwi Other fruit");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                COMPANY + TOP_FRUIT + FRUIT + UNRANKED,
                COMPANY + FRUIT + TOP_FRUIT + UNRANKED,
                FRUIT + TOP_FRUIT + UNRANKED + COMPANY,
                FRUIT + TOP_FRUIT + COMPANY + UNRANKED,
                COMPANY + "Top twenty,340,35118.02\nTop ten,198,20471.66\n" + TOP_FRUIT + FRUIT + UNRANKED,
                COMPANY + TOP_FRUIT + FRUIT + UNRANKED + "Top twenty,340,35118.02\n",
                COMPANY + "Fruit,85,8663.91\n" + FRUIT + UNRANKED
            })
    void findsTheTotalBesideRowsThatAreInNoSum(String body) throws IOException {
        assertThat(names(leavingOut(HEADER + body, new HashMap<>()))).isEqualTo("plum pear fig lime kiwi melon quince");
    }

    @Test
    void findsTheTotalsOfSeveralListsWithRowsBetweenThem() throws IOException {
        String text = HEADER + COMPANY + BRANCHES.replace("Gardens", UNRANKED + "Gardens") + "mate,1,14.90\n";

        assertThat(names(leavingOut(text, new HashMap<>())))
                .isEqualTo("plum pear fig lime kiwi melon quince green black white mate");
    }

    @Test
    void listsThatExceedTheirTotalTogetherDoNotBothCount() throws IOException {
        String text = HEADER + "Company,101,9417.35\n" + TOP_FRUIT + FRUIT + TOP_TEAS + TEAS;

        assertThat(names(leavingOut(text, new HashMap<>()))).isEqualTo("plum pear fig lime kiwi");
    }

    @Test
    void recommendsKeepingALargeRowBesideGroupsThatAreNoRanking() throws IOException {
        String text = HEADER + "Machines,140,25200.00\n" + FRUIT + "Total Best Buy,85,8663.91\n" + TEAS
                + "Total tea,57,2042.86\n";

        Reading reading = Reading.recommended(SERIES, text);

        assertThat(Reading.question(SERIES, text).text().english()).contains("2 (Machines)");
        assertThat(names(reading)).isEqualTo("Machines plum pear fig lime kiwi green black white");
        assertThat(reading.trial().checks().checks())
                .doesNotContain(new Check(Check.Kind.NO_SUMS_AMONG_ROWS, Check.State.HOLDS));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                HEADER + COMPANY + "Five main customers,85,8663.91\n" + FRUIT,
                HEADER + COMPANY + "Top 5 customers,,\n" + FRUIT + "Subtotal,85,8663.91\n",
                "Our largest customers\n" + HEADER + COMPANY + FRUIT + "Subtotal,85,8663.91\n",
                HEADER + COMPANY + FRUIT + "Итого топ-5,85,8663.91\n"
            })
    void recommendsNothingWhereverTheRankingIsNamed(String text) throws IOException {
        Question question = Reading.question(SERIES, text);

        assertThat(question.text().english()).contains("(Company)");
        assertThat(question.recommended()).isEmpty();
    }

    @Test
    void anAnswerHoldsForOtherFiguresButNotForOtherLabels() throws IOException {
        String list = HEADER + FRUIT + TOP_FRUIT;

        assertThat(Reading.question(SERIES, list + COMPANY).id())
                .isEqualTo(Reading.question(SERIES, list + "Company,398,39004.15\n")
                        .id())
                .isNotEqualTo(
                        Reading.question(SERIES, list + "melon,412,40917.20\n").id());
    }

    @Test
    void aLowerRateOrProfitDoesNotHideTheTotal() throws IOException {
        String text = """
                name,pieces,amount,growth,profit
                Company,412,40917.20,1.4,900.10
                Top five,85,8663.91,6.2,1500.40
                plum,17,1088.41,5.1,210.15
                pear,19,2203.77,8.3,388.07
                fig,15,1061.06,2.9,174.31
                lime,11,1140.12,7.4,195.62
                kiwi,23,3170.55,6.6,532.25
                """;

        assertThat(Reading.question(draft(text), text).text().english()).contains("2 (Company)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
                day,name,amount
                2026-01-05,plum,1088.41
                2026-01-09,pear,2203.77
                2026-01-14,fig,1061.06
                2026-01-20,lime,1140.12
                2026-01-28,kiwi,3170.55
                Total January,,8663.91
                2026-02-02,melon,32253.29
                """, """
                rank,name,amount
                1,kiwi,3170.55
                2,pear,2203.77
                3,lime,1140.12
                4,plum,1088.41
                5,fig,1061.06
                ,Top five,8663.91
                6,Others,32253.29
                """})
    void keepsALargeRowThatItsOtherCellsExplain(String text) throws IOException {
        assertThat(Reading.recommended(draft(text), text).rows()).hasSize(6).anyMatch(row -> row.contains("32253.29"));
    }

    @Test
    void asksNothingAboutSeveralLargeRowsBesideAGroup() throws IOException {
        String text = HEADER + FRUIT + "Total fruit,85,8663.91\nmelon,327,32253.29\nquince,301,29118.70\n";

        assertThat(names(Reading.of(SERIES, Reading.utf8(text), Map.of())))
                .isEqualTo("plum pear fig lime kiwi melon quince");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Others,327,32253.29\n",
                "Прочие,327,32253.29\n",
                "melon,21,1502.33\n",
                "bags,500,25.00\n",
                "melon,327,32253.29\n" + COMPANY,
                "Others,327,32253.29\n" + UNRANKED
            })
    void keepsRowsOutsideTheSumThatCannotBeItsTotal(String further) throws IOException {
        String first = further.substring(0, further.indexOf(','));

        assertThat(names(Reading.recommended(SERIES, HEADER + FRUIT + TOP_FRUIT + further)))
                .startsWith("plum pear fig lime kiwi " + first)
                .doesNotContain("Company");
    }
}
