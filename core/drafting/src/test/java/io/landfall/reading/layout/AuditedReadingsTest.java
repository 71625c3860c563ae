package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.audit.Finding;
import io.landfall.audit.Findings;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.source.BytesOriginal;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How the audit judges readings and answers, and what the statement has of the rows. The sums are worked out by hand. */
class AuditedReadingsTest {

    private static final String COLUMNS =
            "{name: name, logicalType: string}, {name: pieces, logicalType: integer}, {name: amount, logicalType: number}";
    private static final String SUMS = "overview: {sums: [amount]}";
    private static final DatasetContract SERIES = Reading.contract(COLUMNS, "reading: ask", "series: additions", SUMS);

    /** 74 pieces for 1,740.62. */
    private static final String GOODS =
            "name,pieces,amount\ngreen,12,410.25\nblack,31,977.13\nplum,7,88.41\npear,19,203.77\nfig,5,61.06\n";

    private static final String TARGET = GOODS + "Total,74,1740.62\n\nTarget,80,2000\n";

    private static List<String> statement(Reading reading) {
        return reading.trial().statement().orElseThrow().items().stream()
                .filter(item -> item.kind().hasAmounts())
                .map(item -> item.kind() + " " + item.lines() + " "
                        + item.amount(0).stripTrailingZeros().toPlainString())
                .toList();
    }

    @Test
    void aFileInWhichEachLineIsARowHasAStatementToo() throws IOException {
        assertThat(statement(Reading.of(SERIES, GOODS))).containsExactly("COUNTED 5 1740.62");
    }

    @Test
    void theStatementReconcilesSumsAndRejectedRows() throws IOException {
        Reading reading = Reading.of(SERIES, GOODS.replace("plum,7", "plum,7x7") + "Total,,1740.62\n");

        assertThat(statement(reading)).containsExactly("PROVEN 1 1740.62", "REJECTED 1 88.41", "COUNTED 4 1652.21");
        assertThat(reading.trial().statement().orElseThrow().amountInFile(0)).isEqualByComparingTo("3481.24");
    }

    @Test
    void namesTheLinesThatAStrayQuoteHidesUnderAStoredLayout() throws IOException {
        Optional<TableLayout> stored = Reading.of(SERIES, GOODS).trial().layout();
        String quoted = GOODS.replace("black", "\"black").replace("pear", "pear\"");

        Findings found = new InspectContent(SERIES, Long.MAX_VALUE)
                .audit(new BytesOriginal(Reading.utf8(quoted)), stored)
                .orElseThrow();

        assertThat(found.of(Finding.Kind.LOST)).flatExtracting(Finding::lines).containsExactly(4L, 5L);
    }

    @Test
    void theStatementHasWhatAStepDrops() throws IOException {
        DatasetContract skipping = Reading.contract(
                COLUMNS, "reading: ask", SUMS, "preprocess: [{step: skipRows, column: name, equalTo: fig}]");

        assertThat(statement(Reading.of(skipping, GOODS))).containsExactly("CHANGED 1 61.06", "COUNTED 4 1679.56");
    }

    @Test
    void aQuestionShowsTheLinesInDoubtAndEachAnswersTotal() throws IOException {
        Question question = Reading.question(SERIES, TARGET);

        assertThat(question.choices()).extracting(Choice::value).containsExactly("leave-out", "keep", "refuse");
        assertThat(question.choices().get(0).label().english()).contains("5 rows", "1,740.62");
        assertThat(question.choices().get(1).label().english()).contains("6 rows", "3,740.62");
        assertThat(question.choices().get(1).rows()).containsExactly(List.of("9", "Target", "80", "2000"));
    }

    @Test
    void anAnswerExplainsALineThatNothingProves() throws IOException {
        Reading reading = Reading.answered(SERIES, TARGET, 0);

        assertThat(statement(reading)).containsExactly("ANSWERED 1 2000", "PROVEN 1 1740.62", "COUNTED 5 1740.62");
        assertThat(reading.trial().checks().failures()).isEmpty();
    }

    @Test
    void aContractThatDoesNotAskIsAmberWithTheAmount() throws IOException {
        Reading reading =
                Reading.of(Reading.contract(COLUMNS, "reading: ask", SUMS), GOODS + "Total,74,1740.62\n,,333.19\n");

        assertThat(reading.trial()
                        .statement()
                        .flatMap(found -> found.item(Kind.UNPROVEN))
                        .map(Statement.Item::lines))
                .contains(1L);
        assertThat(reading.notes()).anyMatch(note -> note.contains("without proof") && note.contains("333.19"));
    }

    @Test
    void aLongListIsAuditedToItsEndWhileItIsProcessed() throws IOException {
        String rows = IntStream.range(0, 30_000)
                .mapToObj(n -> "item " + n + ",2," + (100 + n * 7919 % 9_001) + ".25\n")
                .collect(Collectors.joining());
        Reading reading = Reading.of(SERIES, "Stock\nname,pieces,amount\n" + rows);

        assertThat(reading.trial().checks().checks())
                .filteredOn(check -> check.state() == Check.State.HOLDS)
                .extracting(check -> check.detail().code())
                .containsExactly("audit.window", "audit.compared");
        assertThat(reading.trial().statement().orElseThrow().linesInFile()).isEqualTo(30_000);
    }

    @Test
    void aStrictContractIsNotAudited() throws IOException {
        Reading reading = Reading.of(Reading.contract(COLUMNS, "reading: strict", SUMS), GOODS + "all,74,1740.62\n");

        assertThat(reading.trial().statement()).isEmpty();
        assertThat(reading.notes()).isEmpty();
    }
}
