package io.landfall.report.plan;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.plan.PlanFigures;
import io.landfall.totals.plan.PlanTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/** The table from which the queries of a built report select. It has each row of a {@link PlanTable}, with its kind and position. */
public final class PlanResult {
    public static final String TABLE = "plan_rows";

    /** The file of a form that has its plan. */
    public static final String FILE = "plan.json";

    /** The first number that {@code DECIMAL(38, 12)} can't hold. */
    private static final BigDecimal TOO_LARGE = BigDecimal.TEN.pow(26);

    private final ReportPlan plan;
    private final List<Entry> entries = new ArrayList<>();

    /** A line has the {@code group} of the row above it. */
    private record Entry(String kind, int position, PlanTable.Row group, PlanTable.Row row) {}

    private PlanResult(ReportPlan plan, PlanTable table) {
        this.plan = plan;
        add("group", table.groups());
        add("unit", table.unitTotals());
        add("total", table.total().stream().toList());
        add("drawn", table.drawn());
        add("period", table.periods().stream().map(this::named).toList());
        add(
                "note",
                table.notes().stream()
                        .map(note -> named(note.in(plan.language())))
                        .toList());
        if (plan.across().isEmpty()) {
            table.groups()
                    .forEach(group ->
                            group.parts().forEach(line -> entries.add(new Entry("line", entries.size(), group, line))));
        }
    }

    /**
     * Calculates the plan in a form's folder by the contract in force.
     *
     * @throws ReportRefusedException if it no longer fits the datasets
     */
    public static Dataset<Row> of(
            SparkSession spark,
            Path folder,
            DatasetContract contract,
            List<DatasetContract> others,
            FigureSource source) {
        try {
            ReportPlan plan = read(folder.resolve(FILE));
            plan.checkSaved(contract);
            return new PlanResult(plan, PlanTable.of(plan, contract, PlanFigures.of(plan, contract, others), source))
                    .in(spark);
        } catch (FormRefusedException e) {
            throw new ReportRefusedException(e.coded(), e);
        }
    }

    private static ReportPlan read(Path file) {
        try {
            return Json.read(Files.readAllBytes(file), ReportPlan.class);
        } catch (IOException | UncheckedIOException e) {
            throw new ReportRefusedException(Message.text(file + ": " + e.getMessage()), e);
        }
    }

    private void add(String kind, List<PlanTable.Row> rows) {
        IntStream.range(0, rows.size()).forEach(i -> entries.add(new Entry(kind, i, rows.get(i), rows.get(i))));
    }

    private PlanTable.Row named(String name) {
        return new PlanTable.Row(
                "", "", name, Collections.nCopies(plan.figures().size(), Value.NONE), List.of());
    }

    private Dataset<Row> in(SparkSession spark) {
        List<Boolean> areTexts =
                IntStream.range(0, plan.figures().size()).mapToObj(this::isText).toList();
        StructType columns = StructType.fromDDL("kind STRING, position INT, group_id STRING, key1 STRING, name STRING");
        for (int i = 0; i < areTexts.size(); i++) {
            String type = areTexts.get(i) ? "STRING" : "DECIMAL(38, 12)";
            columns = columns.add("figure" + (i + 1), type).add("figure" + (i + 1) + "_parts", "ARRAY<" + type + ">");
        }
        return spark.createDataFrame(
                entries.stream().map(entry -> row(entry, areTexts)).toList(), columns);
    }

    private boolean isText(int figure) {
        return entries.stream()
                .flatMap(entry -> Stream.concat(Stream.of(entry.row()), entry.row().parts().stream()))
                .map(row -> row.values().get(figure))
                .anyMatch(value -> value.number()
                        .map(number -> number.abs().compareTo(TOO_LARGE) >= 0)
                        .orElse(!(value instanceof Value.Missing)));
    }

    private Row row(Entry entry, List<Boolean> areTexts) {
        PlanTable.Row group = entry.group();
        List<@Nullable Object> cells = new ArrayList<>(List.of(
                entry.kind(),
                entry.position(),
                Json.text(List.of(group.unit(), group.key())),
                group.key(),
                entry.row().name()));
        IntStream.range(0, areTexts.size()).forEach(i -> {
            cells.add(cell(entry.row().values().get(i), areTexts.get(i)));
            cells.add(entry.row().parts().stream()
                    .map(part -> cell(part.values().get(i), areTexts.get(i)))
                    .toArray());
        });
        return RowFactory.create(cells.toArray());
    }

    private @Nullable Object cell(Value value, boolean isText) {
        return isText ? Value.inWords(value, plan.language()) : value.number().orElse(null);
    }
}
