package io.landfall.rows.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.format.container.Container;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.Sales;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A text of four blocks stands for a large one. */
class SampledTextTest {
    private static final String HALF = Sales.BODY.repeat(6_000);
    private static final long RANGE_BYTES = 100_000;

    private static Optional<Inspection> sampled(DatasetContract contract, byte[] text, Map<String, String> answers)
            throws UnreadableFileException {
        SampledText scan = new SampledText(contract, RANGE_BYTES, text.length, answers);
        for (int at = 0; at < text.length; at += SampledText.BLOCK) {
            byte[] block = Arrays.copyOfRange(text, at, Math.min(text.length, at + SampledText.BLOCK));
            scan.see(block, block.length);
        }
        return scan.finish(new Container.Entry(0, ""), true);
    }

    private static Reading read(DatasetContract contract, String text) throws IOException {
        return Reading.of(
                contract,
                Reading.utf8(text),
                RANGE_BYTES,
                sampled(contract, Reading.utf8(text), Map.of()).orElseThrow());
    }

    @Test
    void checksTheTotalAgainstAllRanges() throws IOException {
        String text = ("Sales\n" + Sales.HEADER + HALF + HALF + ",Total,144000,14769000.00\n")
                .replace(',', ';')
                .replace("\n", "\r\n");
        Reading reading = read(Sales.ASK, text);
        assertThat(reading.rows()).hasSize(36_000);
        assertThat(reading.trial().layout().orElseThrow().inWords().english())
                .isEqualTo("UTF-8, semicolons, header in line 2, total in line 36003");
        assertThat(reading.trial().checks().checks())
                .extracting(Check::state)
                .containsExactly(Check.State.HOLDS, Check.State.HOLDS, Check.State.HOLDS);
        assertThat(read(Sales.ASK, text.replaceFirst("2025-03-02", "2025-03-32"))
                        .trial()
                        .checks()
                        .failures())
                .singleElement()
                .asString()
                .contains("20.25 of 'Amount'");
        assertThatThrownBy(() -> read(Sales.ASK, text.replace("144000", "144001")))
                .hasMessageContaining("add up to 144000");
    }

    @Test
    void aSubtotalInTheMiddleRaisesAQuestionWhoseAnswerExaminesEveryLine() throws IOException {
        String text = Sales.HEADER + HALF + ",Subtotal,72000,7384500.00\n" + HALF;
        assertThat(read(Sales.RELEASE_1, text).notes())
                .singleElement()
                .asString()
                .contains("Line 18002");
        Question question = catchThrowableOfType(UnreadableFileException.class, () -> read(Sales.ASK, text))
                .question()
                .orElseThrow();
        assertThat(sampled(
                        Sales.ASK,
                        Reading.utf8(text),
                        Map.of(question.id(), question.choices().get(0).value())))
                .isEmpty();
    }

    @Test
    void theEndsAloneDoNotSettleATextWithBlankLinesBelowItsHeader() throws IOException {
        assertThat(sampled(Sales.ASK, Reading.utf8(Sales.HEADER + ",,,\n,,,\n" + HALF + HALF), Map.of()))
                .isEmpty();
    }

    @Test
    void leavesBadInputToTheExaminationOfTheWholeFile() throws IOException {
        for (String text : List.of("x".repeat(1 << 20), Sales.HEADER + HALF + HALF + "\"never closed\n")) {
            assertThat(sampled(Sales.ASK, Reading.utf8(text), Map.of())).isEmpty();
        }
    }

    @Test
    void reportsADefectSuchAsAWrongLength() {
        ScanInPassing scan = new ScanInPassing(Sales.ASK, RANGE_BYTES, 2 * ScanInPassing.LARGE_BYTES, Map.of());
        scan.see(Reading.utf8(Sales.HEADER + HALF), SampledText.BLOCK);

        UnreadableFileException refusal = catchThrowableOfType(UnreadableFileException.class, scan::finish);
        assertThat(refusal.reason()).isEqualTo(InspectContent.DEFECT);
        assertThat(refusal).hasCauseInstanceOf(RuntimeException.class);
    }
}
