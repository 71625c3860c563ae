package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.internal.formula.Formula;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes a dataset a recording or a table, and chooses the channels of its reports. */
final class RecordingEdits {
    private static final String UNIT = FormulaEdits.property(Attribute.UNIT);
    private static final String NUMBERS = "integer|number";
    private static final String PLOTS = "plots";

    private final ContractEditor editor;
    private final ObjectNode root;

    RecordingEdits(ContractEditor editor) {
        this.editor = editor;
        this.root = editor.root();
    }

    /** The value of {@link Attribute#RECORDING}. */
    static Map<String, String> valueOf(DatasetContract contract) {
        Optional<BigDecimal> rate = Recording.rateOf(contract);
        if (rate.isPresent()) {
            return Map.of("rate", rate.get().toPlainString());
        }
        Map<String, String> value = new LinkedHashMap<>();
        Recording.of(contract).map(Recording::time).ifPresent(time -> {
            value.put("time", time.column());
            if (time instanceof TimeBase.TimeOfDay clock) {
                clock.date().ifPresent(date -> value.put("date", date));
            } else if (time instanceof TimeBase.Elapsed elapsed) {
                value.put("unit", elapsed.declaredUnit());
            }
        });
        return Collections.unmodifiableMap(value);
    }

    /** That value for people. */
    static Message inWords(JsonNode value, DatasetContract contract) {
        if (value.has("rate")) {
            return Message.of("run.by-rate").with("rate", value.get("rate").asText());
        }
        return Message.of("run.by-time")
                .with(
                        "columns",
                        Stream.of("date", "time", "unit")
                                .filter(value::has)
                                .map(key -> key.equals("unit")
                                        ? value.get(key).asText()
                                        : contract.titleOf(value.get(key).asText()))
                                .toList());
    }

    void recording(Edit edit) {
        String rate = edit.to().path("rate").asText().strip();
        String time = edit.to().path("time").asText();
        if (!edit.isUnset() && rate.isEmpty() == time.isEmpty()) {
            throw edit.wrongValue();
        }
        Optional<ObjectNode> counted = report().flatMap(
                        report -> editor.findColumn(report.at("/columns/time").asText()))
                .filter(this::isOfRate);
        if (edit.isUnset()) {
            report().ifPresent(this::makeTable);
        } else {
            ObjectNode roles = report().orElseGet(this::makeRecording).withObjectProperty("columns");
            roles.put("time", rate.isEmpty() ? time : columnOfRate(rate));
            ContractEditor.set(roles, "date", rate.isEmpty() ? date(edit) : "");
            if (rate.isEmpty()) {
                unit(editor.column(time), edit);
            }
        }
        counted.filter(column -> rate.isEmpty() && !ColumnEdits.name(column).equals(time))
                .ifPresent(column -> editor.columns().removeIf(column::equals));
    }

    private Optional<ObjectNode> report() {
        return editor.property(root, DatasetEdits.REPORT) instanceof ObjectNode report
                        && Recording.isForm(report.path("form").asText())
                ? Optional.of(report)
                : Optional.empty();
    }

    /** Each run gets a report. Runs differ by design, so they are not compared. */
    private ObjectNode makeRecording() {
        ObjectNode report =
                editor.property(root, DatasetEdits.REPORT) instanceof ObjectNode known ? known : root.objectNode();
        report.remove(List.of("options", "onChange", "onSeal"));
        report.put("form", Recording.FORM).put("period", Recording.OVERVIEW_FORM);
        ObjectNode roles = report.putObject("columns");
        editor.columns()
                .valueStream()
                .filter(column -> !editor.property(column, Phases.PROPERTY).isMissingNode())
                .forEach(column -> roles.put("phase", ColumnEdits.name(column)));
        editor.setProperty(root, DatasetEdits.REPORT, report);
        if (editor.property(root, DatasetEdits.UNUSUAL).isMissingNode()) {
            editor.setProperty(root, DatasetEdits.UNUSUAL, "ignore");
        }
        return report;
    }

    private void makeTable(ObjectNode report) {
        String dated =
                report.at("/columns/date").asText(report.at("/columns/time").asText());
        report.remove(List.of("options", "period", "onSeal"));
        report.put("form", ReportBinding.TABLE_FORM).put("onChange", true);
        report.putObject("columns").put("time", dated); // DatasetEdits removes one without dates
        if (editor.property(root, DatasetEdits.UNUSUAL).asText().equals("ignore")) {
            editor.removeProperty(root, DatasetEdits.UNUSUAL);
        }
    }

    private String date(Edit edit) {
        String date = edit.to().path("date").asText();
        if (date.isEmpty()
                || !ColumnEdits.isOfType(editor.column(edit.to().path("time").asText()), "time")) {
            return "";
        }
        if (!ColumnEdits.isOfType(editor.column(date), "date|timestamp")) {
            throw new InvalidEditException(
                    Message.of("edit.no-dates").with("column", ColumnEdits.title(editor.column(date))));
        }
        return date;
    }

    /** The file's own spelling of the unit stays. */
    private void unit(ObjectNode column, Edit edit) {
        if (!ColumnEdits.isOfType(column, NUMBERS)) {
            return;
        }
        String unit = edit.to().path("unit").asText();
        Optional<TimeBase.Elapsed> known =
                TimeBase.Elapsed.of("", editor.property(column, UNIT).asText());
        TimeBase.Elapsed wanted = (unit.isEmpty() ? known : TimeBase.Elapsed.of("", unit))
                .orElseThrow(() ->
                        new InvalidEditException(Message.of("run.no-unit").with("column", ColumnEdits.title(column))));
        if (!known.equals(Optional.of(wanted))) {
            editor.setProperty(column, UNIT, wanted.declaredUnit());
        }
    }

    private boolean isOfRate(JsonNode column) {
        return Recording.rateIn(editor.property(column, Formula.PROPERTY).asText())
                .isPresent();
    }

    private String columnOfRate(String rate) {
        if (!rate.matches("\\d{1,10}(\\.\\d{1,20})?([eE][-+]?\\d)?") || new BigDecimal(rate).signum() == 0) {
            throw new InvalidEditException(Message.of("run.no-rate").with("value", rate));
        }
        ObjectNode column = editor.columns()
                .valueStream()
                .filter(this::isOfRate)
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseGet(this::addElapsed);
        editor.setProperty(column, UNIT, TimeBase.Unit.SECONDS.symbol());
        editor.setProperty(column, Formula.PROPERTY, Recording.formulaOf(new BigDecimal(rate)));
        return ColumnEdits.name(column);
    }

    private ObjectNode addElapsed() {
        String name = "elapsed";
        for (int number = 2; editor.findColumn(name).isPresent(); number++) {
            name = "elapsed_" + number;
        }
        return editor.columns().addObject().put("name", name).put("logicalType", "number");
    }

    void channels(Edit edit) {
        if (report().isEmpty() && !edit.isUnset()) {
            throw new InvalidEditException(Message.of("run.no-recording"));
        }
        report().ifPresent(report -> {
            for (String name : edit.texts()) {
                // One that is listed already may come from SQL.
                if (!plots(report).contains(name) && !ColumnEdits.isOfType(editor.column(name), NUMBERS)) {
                    throw new InvalidEditException(
                            Message.of("run.no-channel").with("column", ColumnEdits.title(editor.column(name))));
                }
            }
            setPlots(report, edit.texts());
        });
    }

    /** The chosen channels in the value of {@code landfall.report}. */
    static List<String> plots(JsonNode report) {
        return Recording.isForm(report.path("form").asText())
                ? Recording.namesIn(report.path("options").path(PLOTS).asText())
                : List.of();
    }

    private static void setPlots(ObjectNode report, List<String> names) {
        if (!names.equals(plots(report))) {
            ObjectNode options = report.withObjectProperty("options");
            ContractEditor.set(options, PLOTS, String.join(",", names));
            ContractEditor.set(report, "options", options);
        }
    }

    /** Removes roles and channels whose columns are gone or have another type. The time must stay. */
    void finish(Map<String, JsonNode> dropped) {
        report().ifPresent(report -> {
            String time = report.at("/columns/time").asText();
            if (!fits(time, "date|time|timestamp|" + NUMBERS, dropped)) {
                JsonNode column = Optional.ofNullable(dropped.get(time)).orElseGet(() -> editor.column(time));
                throw new InvalidEditException(Message.of("run.no-time").with("column", ColumnEdits.title(column)));
            }
            Map<String, String> types =
                    Map.of("date", "date|timestamp", "phase", "string", "speed", NUMBERS, "height", NUMBERS);
            if (report.path("columns") instanceof ObjectNode roles) {
                roles.properties()
                        .removeIf(role -> types.containsKey(role.getKey())
                                && !fits(role.getValue().asText(), types.getOrDefault(role.getKey(), ""), dropped));
            }
            setPlots(
                    report,
                    plots(report).stream()
                            .filter(name -> !name.equals(time) && fits(name, NUMBERS, dropped))
                            .toList());
        });
    }

    /** A column that was never declared comes from SQL. */
    private boolean fits(String name, String types, Map<String, JsonNode> dropped) {
        return editor.findColumn(name)
                .map(column -> ColumnEdits.isOfType(column, types))
                .orElse(!dropped.containsKey(name));
    }
}
