package io.landfall.rows.sql.formula;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.formula.Conditions;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.recording.Placeholders;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What formulas and limits need to know of their contract.
 *
 * @param flags the boolean columns
 * @param phase the column that names the phases
 * @param types those of the computed columns, in SQL
 * @param others the columns of the datasets in which formulas look values up
 * @param zones of the timestamps that have one, by column
 */
public record Scope(
        FormulaNames names,
        Set<String> flags,
        Optional<TimeBase> time,
        Optional<String> phase,
        boolean isRecording,
        Placeholders placeholders,
        Map<String, String> types,
        Map<String, FormulaNames> others,
        Map<String, String> zones) {
    /** For SQL without a contract. */
    public static final Scope NONE = new Scope(
            new FormulaNames(List.of()),
            Set.of(),
            Optional.empty(),
            Optional.empty(),
            false,
            Placeholders.NONE,
            Map.of(),
            Map.of(),
            Map.of());

    /** That of a contract, with the contracts of other datasets by name. */
    public static Scope of(DatasetContract contract, Map<String, DatasetContract> others) {
        Optional<Recording> recording = Recording.of(contract);
        return new Scope(
                contract.formulaNames(),
                contract.conditions().flags(),
                Recording.timeOf(contract),
                recording
                        .flatMap(Recording::phase)
                        .or(() -> contract.evaluation().phases().stream()
                                .map(Phases::column)
                                .findFirst()),
                recording.isPresent(),
                Placeholders.of(contract),
                contract.columns().stream()
                        .filter(Column::isComputed)
                        .collect(Collectors.toMap(Column::name, Scope::type)),
                contract.evaluation().datasets().stream()
                        .flatMap(dataset -> Stream.ofNullable(others.get(dataset)))
                        .collect(Collectors.toMap(DatasetContract::dataset, DatasetContract::formulaNames)),
                Zone.ofColumns(contract, others));
    }

    Conditions conditions() {
        return new Conditions(names, flags);
    }

    private static String type(Column column) {
        if (column.type() instanceof ColumnType.Timestamp time && !time.zone().isEmpty()) {
            return Term.INSTANT;
        }
        String declared = Edit.typeOf(column);
        return switch (declared) {
            case "string" -> Term.TEXT;
            case "integer" -> Term.INTEGER;
            case "number" -> Term.DOUBLE;
            default -> declared.toUpperCase(Locale.ROOT);
        };
    }
}
