package io.landfall.cli.contracts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.cli.statement.UnprovenAnswers;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.totals.statement.ShownStatement;
import io.landfall.totals.verdict.RunVerdict;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What {@code try --json} prints. */
final class TrialJson {
    private TrialJson() {}

    static String of(List<TryCommand.Outcome> outcomes, DatasetContract contract) {
        ObjectNode all = Json.mapper().createObjectNode();
        ArrayNode files = all.putArray("files");
        outcomes.forEach(outcome -> add(files.addObject(), outcome, contract));
        TryCommand.unproven(outcomes).warnings().forEach(all.putArray("warnings")::add);
        return all.toString();
    }

    private static void add(ObjectNode file, TryCommand.Outcome outcome, DatasetContract contract) {
        Optional<Question> question = outcome.question();
        Optional<ContractTrial> trial = outcome.trial();
        Optional<ContractTrial> stored = trial.filter(any -> outcome.obstacle().isEmpty());
        file.put("name", outcome.name().substring(outcome.name().lastIndexOf('/') + 1));
        file.put("status", stored.isPresent() ? "stored" : question.isPresent() ? "waiting" : "refused");
        file.put("read", trial.map(ContractTrial::rows).orElse(0L));
        file.put(
                "stored",
                stored.map(each -> each.rows() - each.rejected() - each.skipped())
                        .orElse(0L));
        file.put("rejected", trial.map(ContractTrial::rejected).orElse(0L));
        file.put("skipped", trial.map(ContractTrial::skipped).orElse(0L));
        ArrayNode columns = file.putArray("columns");
        ArrayNode rows = file.putArray("rows");
        stored.ifPresent(each -> addTable(columns, rows, each, contract));
        ArrayNode notes = file.putArray("notes");
        trial.ifPresent(each -> each.notes().forEach(note -> notes.add(note.english())));
        outcome.obstacle().filter(any -> question.isEmpty()).ifPresent(cause -> notes.add(cause.explanation()));
        file.put("question", question.map(each -> each.text().english()).orElse(null));
        ArrayNode answers = file.putArray("answers");
        question.ifPresent(each -> each.choices()
                .forEach(choice -> answers.addObject()
                        .put("text", choice.label().english())
                        .put("recommended", each.recommended().equals(Optional.of(choice)))
                        .putPOJO("columns", choice.columns())
                        .putPOJO("rows", choice.rows())));
        file.put(
                "layout",
                trial.flatMap(ContractTrial::layout)
                        .map(layout -> layout.inWords().english())
                        .orElse(null));
        file.set(
                "checks",
                stored.map(each -> outcome.isUnconfirmed()
                                ? UnprovenAnswers.checks(each.checks(), each.statement(), outcome.recommended())
                                : each.checks())
                        .map(CheckList::json)
                        .orElseGet(file::arrayNode));
        file.set(
                "statement",
                stored.flatMap(any -> outcome.statement())
                        .map(found -> new ShownStatement(found).json())
                        .orElse(null));
        file.putPOJO(
                "parameters", new TreeMap<>(trial.map(ContractTrial::parameters).orElse(Map.of())));
        stored.flatMap(each -> RunVerdict.of(each.notes()))
                .ifPresent(run -> file.put("verdict", run.verdict().word()));
        stored.ifPresent(each -> each.results().forEach((table, found) -> {
            ArrayNode list = file.withObjectProperty("tables").putArray(table.tableName());
            found.forEach(row -> {
                ObjectNode values = list.addObject();
                row.forEach((column, value) -> values.putPOJO(column, value.orElse(null)));
            });
        }));
        ArrayNode rejects = file.putArray("rejects");
        trial.ifPresent(each -> each.violations()
                .forEach(rule -> rejects.addObject()
                        .put("rule", rule.first().key())
                        .put("rows", rule.rows())
                        .put("line", rule.first().line())
                        .put("reason", rule.first().reason())));
    }

    private static void addTable(ArrayNode columns, ArrayNode rows, ContractTrial trial, DatasetContract contract) {
        List<String> types = trial.stored().types();
        List<String> headers = TryCommand.headers(trial, contract);
        List<TableSample.Column> stored = trial.stored().result().columns();
        for (int i = 0; i < types.size(); i++) {
            columns.addObject()
                    .put("name", stored.get(i).name())
                    .put("type", types.get(i))
                    .put("header", headers.get(i));
        }
        for (List<Optional<String>> row : trial.stored().kept()) {
            ArrayNode values = rows.addArray();
            for (int i = 0; i < row.size(); i++) {
                String type = types.get(i);
                row.get(i).ifPresentOrElse(text -> addValue(values, type, text), values::addNull);
            }
        }
    }

    /** Decimals stay text, so that no reader of JSON rounds them. */
    private static void addValue(ArrayNode values, String type, String text) {
        if (type.equals("boolean")) {
            values.add(Boolean.parseBoolean(text));
        } else if ((type.equals("integer") || type.equals("number"))
                && Character.isDigit(text.charAt(text.length() - 1))) {
            values.add(new BigDecimal(text));
        } else {
            values.add(text);
        }
    }
}
