package io.landfall.bench.data;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The generator writes "n/a" in place of some floating-point numbers. A drafted contract reads it as a missing value, so all contestants must. */
public final class MissingNumbers {
    public static final String WORD = "n/a";

    private MissingNumbers() {}

    /** Whether a column may have the word. */
    public static boolean occurIn(Column column) {
        return column.type() instanceof ColumnType.Float64;
    }

    /** A contract that declares the word as a draft does. */
    public static String declaredIn(String contract) {
        ContractEditor editor = new ContractEditor(contract.getBytes(StandardCharsets.UTF_8));
        editor.contract().columns().stream()
                .filter(MissingNumbers::occurIn)
                .forEach(column ->
                        editor.setProperty(editor.column(column.name()), "landfall.nullWords", List.of(WORD)));
        return new String(editor.document(), StandardCharsets.UTF_8);
    }

    /** The rejected rows by rule, from the generator's errors. */
    static Map<String, Long> rejects(Map<String, Long> errors, DatasetContract contract) {
        Map<String, Long> rejects = new TreeMap<>(errors);
        for (Column column : contract.columns()) {
            Long words = occurIn(column) ? rejects.remove(column.name() + ":type") : null;
            if (words != null && column.required()) {
                rejects.merge(column.name() + ":required", words, Long::sum);
            }
        }
        return rejects;
    }
}
