package io.landfall.report;

import static org.apache.spark.sql.functions.expr;
import static org.apache.spark.sql.functions.lit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormFile.Kind;
import io.landfall.contract.form.FormFolder;
import io.landfall.report.form.ReportRefusedException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.spark.sql.AnalysisException;
import org.apache.spark.sql.Column;

/** Made-up columns for a trial, in the place of those that a dataset's SQL may add. That SQL does not run here, so a column has the type that the form declares for it, or else none. */
final class AssumedColumns {
    private static final Pattern ALIAS = Pattern.compile("(?i)\\bAS\\s+\"?(\\w+)\"?\\s*(?:,|FROM\\b)");
    private static final Pattern ALL_COLUMNS = Pattern.compile("(?i)(SELECT\\s+|\\.)\\*");

    private final DatasetContract contract;
    private final Set<String> conditions = new HashSet<>();
    private final Map<String, Column> values = new TreeMap<>();

    AssumedColumns(FormFolder form, DatasetContract contract, ReportBinding binding) {
        this.contract = contract;
        form.file()
                .columns()
                .forEach((name, role) -> binding.column(name).ifPresent(column -> add(column, value(role.type()))));
        form.file().options().forEach((name, option) -> {
            if (option.type() == Kind.CHANNELS) {
                Stream.of(binding.options().getOrDefault(name, "").split(",", -1))
                        .forEach(column -> add(column.strip(), value(Kind.NUMBER)));
            }
        });
        // A template may name a column that no query names.
        if (form.queries().isEmpty() || form.queries().values().stream().anyMatch(ALL_COLUMNS.asPredicate())) {
            contract.sql()
                    .ifPresent(sql ->
                            ALIAS.matcher(sql.text()).results().forEach(alias -> add(alias.group(1), lit(null))));
        }
    }

    Map<String, Column> values() {
        return values;
    }

    /** Adds the column that a query has missed, if the SQL may add it. Returns whether another trial makes sense. */
    boolean learnFrom(ReportRefusedException mistake) {
        if (!(mistake.getCause() instanceof AnalysisException cause)) {
            return false;
        }
        if ((cause.getCondition() + cause.getMessageParameters().get("requiredType"))
                .contains("BOOLEAN")) { // a condition needs its type
            Optional<String> condition = values.keySet().stream()
                    .filter(name -> cause.getMessageParameters().containsValue('"' + name + '"'))
                    .findFirst()
                    .filter(conditions::add);
            condition.ifPresent(name -> values.put(name, lit(true)));
            return condition.isPresent();
        }
        return String.valueOf(cause.getCondition()).startsWith("UNRESOLVED_COLUMN")
                && add(
                        cause.getMessageParameters()
                                .getOrDefault("objectName", "")
                                .replaceAll("^.*`\\.|`", ""),
                        lit(null));
    }

    private boolean add(String name, Column value) {
        return name.matches("\\p{L}.*")
                && contract.indexOf(name) < 0
                && contract.sql().filter(sql -> sql.mayAdd(name)).isPresent()
                && values.putIfAbsent(name, value) == null;
    }

    private static Column value(Kind kind) {
        return expr(
                switch (kind) {
                    case TIME -> "timestamp_ntz'2026-01-28 10:00:00' + make_dt_interval(int(_row))";
                    case NUMBER, CHANNELS -> "double(_row)";
                    case TEXT -> "string(_row % 2 + 1)";
                });
    }
}
