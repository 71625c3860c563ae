package io.landfall.rows.cell;

import io.landfall.contract.ledger.RowPlace;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.validation.CellCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One record of a file. Its cells are addressed by the names of the contract's columns.
 *
 * @param number its {@code _row}
 * @param texts as they came, by the contract's columns
 * @param malformed the whole record if it can't be split into its fields; otherwise empty
 * @param corrected what is read in place of the texts; empty if the record is not corrected
 */
public record FileRecord(
        long number,
        RowPlace place,
        List<String> texts,
        String malformed,
        Map<String, String> corrected,
        RangeContext context,
        CellCheck cells) {

    public int index(String column) {
        return context.contract().indexOf(column);
    }

    /** The columns for which its table has cells. */
    public List<String> columns() {
        return IntStream.range(0, texts.size())
                .filter(context::hasCells)
                .mapToObj(index -> context.contract().columns().get(index).name())
                .toList();
    }

    public String originalText(String column) {
        return index(column) < 0 ? "" : texts.get(index(column));
    }

    /** The text that is read. */
    public String text(String column) {
        return corrected.isEmpty() ? originalText(column) : corrected.getOrDefault(column, "");
    }

    /** All texts that are read, in a new map. */
    public Map<String, String> byName() {
        Map<String, String> named = new HashMap<>();
        context.contract().columns().forEach(column -> named.put(column.name(), text(column.name())));
        return named;
    }

    /** The {@linkplain CellCheck#value value} of a text in a column, or the text if it is invalid. */
    public String valueOf(String column, String text) {
        return index(column) < 0 ? text : cells.value(index(column), text).orElse(text);
    }

    public String originalValue(String column) {
        return valueOf(column, originalText(column));
    }

    public String value(String column) {
        return valueOf(column, text(column));
    }

    /** The columns whose text is not that of the file. */
    public List<String> correctedColumns() {
        return columns().stream()
                .filter(column -> !text(column).equals(originalText(column)))
                .toList();
    }

    /** Its recorded edits, followed by one for each correction that they do not explain. */
    public List<CellEdit> history(List<CellEdit> recorded) {
        List<CellEdit> all = new ArrayList<>(recorded);
        for (String column : correctedColumns()) {
            if (recorded.stream().noneMatch(edit -> edit.column().equals(column))) {
                all.add(new CellEdit(
                        number,
                        column,
                        originalValue(column),
                        value(column),
                        false,
                        CellEdit.Author.UNKNOWN,
                        Optional.empty()));
            }
        }
        return all;
    }
}
