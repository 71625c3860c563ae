package io.landfall.cli.combine;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.json.Json;
import io.landfall.history.comparison.Figure;
import io.landfall.rows.export.JoinedColumn;
import java.math.BigDecimal;
import java.util.Map;

/** The result for programs. Totals are texts, so that no reader rounds them. */
final class ResultJson {
    private ResultJson() {}

    static String of(Result result) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("complete", result.isComplete());
        json.putArray("columns");
        ArrayNode further = json.arrayNode();
        for (int i = 0; i < result.tables().size(); i++) {
            put(i == 0 ? json : further.addObject(), result.tables().get(i), result.remarks());
        }
        json.set("furtherTables", further);
        ArrayNode questions = json.putArray("questions");
        ArrayNode answers = json.putArray("answers");
        for (Interview.Decision decision : result.decisions()) {
            questions.add(decision.question());
            answers.add(decision.answer().orElse(null));
        }
        Remarks remarks = result.remarks();
        ArrayNode warnings = json.putArray("warnings");
        remarks.unproven.warnings().forEach(warnings::add);
        remarks.warnings.inFull().forEach(warnings::add);
        put(json.putArray("refused"), remarks.refused);
        put(json.putArray("waiting"), remarks.waiting);
        put(json.putArray("leftOut"), remarks.leftOut);
        ArrayNode notes = json.putArray("notes");
        remarks.notes.forEach((file, texts) -> texts.forEach(text -> notes.add(file + ": " + text)));
        for (Table table : result.tables()) {
            new Sentences(table)
                    .withoutTotal()
                    .ifPresent(text -> notes.add(table.contract().dataset() + ": " + text));
        }
        ArrayNode checks = json.putArray("checks");
        remarks.checks.forEach((file, list) -> checks.addObject()
                .put("file", file)
                .put("state", CheckList.word(list.state()))
                .set("checks", list.json()));
        return Json.pretty(json);
    }

    private static void put(ArrayNode list, Map<String, String> byFile) {
        byFile.forEach((file, text) -> list.add(file + ": " + text));
    }

    private static void put(ObjectNode json, Table table, Remarks remarks) {
        json.put("dataset", table.contract().dataset())
                .put("file", table.file().toString())
                .put("files", table.files())
                .put("rows", table.rows())
                .put(
                        "zone",
                        TotalRules.of(table.contract())
                                .zoneOfRows()
                                .map(ZoneNames::shown)
                                .orElse(null))
                .put("rejected", table.rejected())
                .put(
                        "rejectedFile",
                        table.rejected() == 0 ? null : table.rejectedFile().toString());
        ArrayNode amounts = json.putObject("missing")
                .put("waitingFiles", table.own(remarks.waiting).size())
                .put("refusedFiles", table.own(remarks.refused).size())
                .put("filesInOtherTables", table.otherFiles().size())
                .put("rejectedRows", table.rejected())
                .putArray("amounts");
        table.held()
                .forEach((column, held) -> amounts.addObject()
                        .put("column", table.contract().titleOf(column))
                        .put("amount", held.amount().toPlainString())
                        .put("unreadableRows", Math.max(0, table.rejected() - held.rows())));
        json.set("statement", table.statement().json());
        table.rejections().forEach(json.putArray("rejectedReasons")::add);
        ArrayNode doubts = json.putArray("doubts");
        table.doubts().forEach(doubt -> doubts.add(doubt.text().english()));
        ArrayNode candidates = json.putArray("candidates");
        table.candidates()
                .forEach(figure -> candidates
                        .addObject()
                        .put("column", table.contract().titleOf(figure.measure().column()))
                        .put("unit", figure.unit().isEmpty() ? null : figure.unit())
                        .put(
                                "sum",
                                figure.total().map(BigDecimal::toPlainString).orElse(null)));
        ArrayNode columns = json.putArray("columns");
        for (JoinedColumn column : table.columns()) {
            ObjectNode entry =
                    columns.addObject().put("header", column.header()).putNull("total");
            entry.putObject("months");
            for (Figure figure : table.figures()) {
                if (figure.measure().column().equals(column.name())) {
                    put(
                            figure.unit().isEmpty()
                                    ? entry
                                    : entry.withArray("units").addObject().put("unit", figure.unit()),
                            figure);
                }
            }
        }
    }

    private static void put(ObjectNode json, Figure figure) {
        json.put("total", figure.total().map(BigDecimal::toPlainString).orElse(null));
        ObjectNode months = json.putObject("months");
        figure.months().forEach((month, total) -> {
            if (!month.isEmpty()) {
                months.put(month, total.toPlainString());
            }
        });
    }
}
