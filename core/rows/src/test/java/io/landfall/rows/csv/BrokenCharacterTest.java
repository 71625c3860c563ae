package io.landfall.rows.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.rows.inspection.ContractsOf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** UTF-8 is checked for a whole block, and for its fields only from the first doubt on. */
class BrokenCharacterTest {
    private static final DatasetContract CONTRACT =
            ContractsOf.table(CsvDialect.DEFAULT, ContractsOf.texts(List.of("client", "goods")));
    private static final int ROWS_AROUND = 400;
    private static final byte[] AROUND =
            "Жук,\"Мёд \"\"Луг\"\" № 5\"\n".repeat(ROWS_AROUND).getBytes(UTF_8);

    @ParameterizedTest
    @ValueSource(strings = {"d02c61", "612ce284", "b02c61", "612c22c0af222222", "eda0802c61", "612cf09f98"})
    void rejectsOnlyItsRowInTheMiddleOfAText(String row) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        text.writeBytes("client,goods\n".getBytes(UTF_8));
        text.writeBytes(AROUND);
        text.writeBytes(HexFormat.of().parseHex(row + "0a"));
        text.writeBytes(AROUND);

        for (int blockBytes : new int[] {61, 5_000, 1 << 16}) {
            WholeText.Table table =
                    (WholeText.Table) WholeText.read(CONTRACT, text.toByteArray(), Long.MAX_VALUE, blockBytes);

            assertThat(table.bad())
                    .extracting(bad -> bad.row() + " " + bad.rule())
                    .containsExactly((ROWS_AROUND + 1) + " encoding");
            assertThat(table.good()).hasSize(2 * ROWS_AROUND).containsOnly(List.of("Жук", "Мёд \"Луг\" № 5"));
        }
    }
}
