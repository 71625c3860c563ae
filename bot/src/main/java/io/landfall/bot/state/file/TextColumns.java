package io.landfall.bot.state.file;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The headers of a dataset's texts. The preview of a question has no types, and the code 10.01 must not be shown as a number.
 *
 * @param fractions the headers of the columns that are shown in percent
 */
public record TextColumns(List<String> headers, List<String> fractions) {
    public static TextColumns of(Optional<DatasetContract> contract) {
        return contract.map(known -> new TextColumns(
                        headersOf(known, column -> column.type() instanceof ColumnType.Text),
                        headersOf(known, column -> known.reading().isFraction(column.name()))))
                .orElseGet(() -> new TextColumns(List.of(), List.of()));
    }

    private static List<String> headersOf(DatasetContract contract, Predicate<Column> wanted) {
        return contract.columns().stream()
                .filter(wanted)
                .flatMap(column -> Stream.of(column.source(), column.title()))
                .toList();
    }

    /** A text as it is, and other values in the reader's notation. The header may have been shortened. */
    public String cell(String header, String value, Texts texts) {
        return has(headers, header) ? value : texts.cell(value, has(fractions, header));
    }

    /** One side of a change. It keeps all its digits if rounding would hide the change. */
    public String changed(String header, String value, String other, Texts texts) {
        String shown = cell(header, value, texts);
        return has(fractions, header) && shown.equals(cell(header, other, texts)) ? texts.cell(value) : shown;
    }

    private static boolean has(List<String> headers, String header) {
        return header.endsWith("…")
                ? headers.stream().anyMatch(whole -> whole.startsWith(header.substring(0, header.length() - 1)))
                : headers.contains(header);
    }
}
