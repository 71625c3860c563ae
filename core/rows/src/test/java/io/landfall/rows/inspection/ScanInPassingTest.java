package io.landfall.rows.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScanInPassingTest {
    private static final DatasetContract HEADED =
            ContractsOf.table(CsvDialect.DEFAULT, ContractsOf.texts(List.of("%pdf")));

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 4_096})
    void refusesAForeignFileForItsKindAndNotForItsFirstSymptom(int blockBytes) {
        for (String content : List.of("\0".repeat(40) + "%pdf\n\"open", "%PDF-1.7\n1 0 obj\n")) {
            assertThatThrownBy(() -> LandedBytes.landed(HEADED, bytes(content), 100, blockBytes))
                    .isInstanceOfSatisfying(
                            UnreadableFileException.class,
                            refusal -> assertThat(refusal.coded().code()).isEqualTo("format.pdf"));
        }
    }

    @Test
    void takesNoRowsFromAForeignFileThatNeedsNoHeader() throws IOException {
        CsvDialect csv = CsvDialect.DEFAULT;
        DatasetContract headerless = ContractsOf.table(
                new CsvDialect(
                        csv.charset(),
                        csv.delimiter(),
                        csv.quote(),
                        csv.escape(),
                        csv.comment(),
                        new CsvDialect.HeaderLayout(false, 0, false, List.of()),
                        '.',
                        CsvDialect.NONE,
                        List.of(),
                        Optional.empty()),
                List.of(ContractsOf.text("item", Column.Presence.MANDATORY, 1)));
        byte[] content = bytes("%PDF-1.7\n1 0 obj\n");
        ScanInPassing scan = new ScanInPassing(headerless, 100, content.length, Map.of());

        scan.see(content, content.length);

        assertThat(scan.finish()).isEmpty();
        assertThatThrownBy(() -> LandedBytes.landed(headerless, content, 100, 100))
                .hasMessageContaining("a PDF");
    }

    @Test
    void readsATableWhoseDeclaredHeaderLooksForeign() throws IOException {
        assertThat(LandedBytes.landed(HEADED, bytes("%pdf\nash\n"), 100, 100).header())
                .containsExactly("%pdf");
    }
}
