package io.landfall.totals.figure;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads what stands between the brackets of an aggregate.
 *
 * @param own the figure's dataset
 * @param read the aggregate's dataset
 */
record AggregateParser(DatasetContract own, DatasetContract read, Function<Node, DatasetContract> datasets) {

    static boolean isCondition(Node node) {
        return node.kind() == Kind.TEXT
                || isComparison(node)
                || (node.kind() == Kind.WORD
                        && Set.of("AND", "OR", "NOT", "ISBLANK").contains(node.text()));
    }

    private static boolean isComparison(Node node) {
        return node.kind() == Kind.SIGN && Evaluator.COMPARISONS.contains(node.text());
    }

    /** A column without a function. An integer without a total may be a serial number. */
    Aggregate only(Node name) {
        TotalRules rules = TotalRules.of(read);
        Column column = column(name);
        if (Recording.isNumber(column)
                && (!(column.type() instanceof ColumnType.Int64)
                        || rules.measure(column.name()).summary() != Measure.Summary.NONE)) {
            throw name.mistake(Message.of("figure.needs-function")
                    .with("column", read.formulaNames().spelling(column.name())));
        }
        return new Aggregate(rules, Aggregate.Kind.ONLY, RowTerm.text(column.name()), Map.of(), List.of());
    }

    Aggregate call(Node call) {
        Aggregate.Kind kind = Aggregate.Kind.valueOf(call.text());
        boolean countsRows =
                kind == Aggregate.Kind.COUNT && call.parts().stream().allMatch(AggregateParser::isCondition);
        RowTerm term = countsRows ? RowTerm.ONE : value(call, kind);
        Map<String, String> named = new HashMap<>();
        List<Aggregate.Condition> conditions = new ArrayList<>();
        for (Node part : call.parts().subList(countsRows ? 0 : 1, call.parts().size())) {
            if (part.kind() == Kind.TEXT) {
                Map.Entry<String, String> meant = meaning(part);
                if (named.put(meant.getKey(), meant.getValue()) != null) {
                    throw part.mistake(Message.of("figure.named-twice"));
                }
            } else {
                conditions.add(condition(part));
            }
        }
        return new Aggregate(TotalRules.of(read), kind, term, named, conditions);
    }

    private RowTerm value(Node call, Aggregate.Kind kind) {
        call.require(1, Integer.MAX_VALUE);
        RowTerm term = term(call.part(0));
        if (term.columns().isEmpty() || term.type() == RowTerm.Type.TEST) {
            throw call.part(0).mistake(Message.of("figure.needs-numbers"));
        }
        // A price has no total of its own, and so it goes with a quantity of any rule.
        long rules = term.columns().stream()
                .map(column -> TotalRules.of(read).measure(column).summary())
                .filter(summary -> summary != Measure.Summary.MEAN && summary != Measure.Summary.NONE)
                .distinct()
                .count();
        if (kind == Aggregate.Kind.SUM && rules > 1) {
            throw call.mistake(Message.of("figure.other-rules"));
        }
        return switch (kind) {
            case SUM, AVERAGE, MIN, MAX -> term.asNumber(call.part(0));
            case COUNT, FIRST, LAST, ONLY -> term;
        };
    }

    private RowTerm term(Node node) {
        return RowTerm.of(node, name -> RowTerm.of(read, column(name).name()));
    }

    private Aggregate.Condition condition(Node root) {
        Map<Node, RowTerm> terms = new LinkedHashMap<>();
        Evaluator.check(root, node -> {
            if (FigureParser.isName(node)) {
                if (column(node).type() instanceof ColumnType.Date) {
                    throw node.mistake(Message.of("figure.no-times"));
                }
                terms.put(node, term(node));
            } else if (isComparison(node) && isOfNumbers(node)) {
                terms.put(node, term(node));
            } else if (node.kind() == Kind.WORD && !node.parts().isEmpty() && !isCondition(node)) {
                throw node.mistake(Message.of("figure.row-function").with("name", node.text()));
            }
            return terms.containsKey(node);
        });
        return new Aggregate.Condition(root, terms);
    }

    private boolean isOfNumbers(Node comparison) {
        return comparison.parts().stream().noneMatch(side -> side.kind() == Kind.TEXT)
                && FigureParser.names(comparison).map(this::column).allMatch(Recording::isNumber);
    }

    /** The group and the key that a text names. */
    private Map.Entry<String, String> meaning(Node text) {
        String written = text.text().strip();
        Optional<FixedForm> itsForm = read.overview().summaries().form();
        Optional<FixedForm> form = itsForm.or(own.overview().summaries()::form);
        List<String> known = new ArrayList<>(own.senders().names());
        form.map(FixedForm::lines).ifPresent(known::addAll);
        Map<String, String> found = new HashMap<>();
        form.flatMap(lines -> lines.line(written))
                .ifPresent(line -> found.put(itsForm.isPresent() ? GroupKeys.OWN_LINE : FigureTable.LINE, line));
        GroupKeys.senderCalled(own, written)
                .or(() -> GroupKeys.senderCalled(read, written))
                .ifPresent(sender -> found.put(FigureTable.SENDER, sender.name()));
        for (Phases phases : read.evaluation().phases()) {
            List<String> names = phases.list().stream().map(Phases.Phase::name).toList();
            known.addAll(names);
            names.stream().filter(written::equalsIgnoreCase).forEach(name -> found.put(phases.column(), name));
        }
        if (found.isEmpty() && read.evaluation().phases().isEmpty()) { // only the files know their phases
            Recording.of(read).flatMap(Recording::phase).ifPresent(column -> found.put(column, written));
        }
        if (found.size() != 1) {
            throw text.mistake(Message.of("figure.unknown-text")
                    .with("text", written)
                    .with("hint", Phrases.didYouMean(written, known)));
        }
        return found.entrySet().iterator().next();
    }

    private Column column(Node node) {
        if (!datasets.apply(node).dataset().equals(read.dataset())) {
            throw node.mistake(Message.of("figure.two-datasets"));
        }
        Node name = node.kind() == Kind.DATASET ? node.part(0) : node;
        FormulaNames names = read.formulaNames();
        List<String> found = names.find(name.text());
        if (found.isEmpty()) {
            throw name.mistake(Message.of("formula.unknown-in")
                    .with("dataset", read.title())
                    .with("name", name.text())
                    .with("hint", Phrases.didYouMean(name.text(), names.spellings())));
        }
        if (found.size() > 1) {
            throw names.ambiguous(name.text(), found).at(name.token());
        }
        Column column = read.columns().get(read.indexOf(found.get(0)));
        if (column.type() instanceof ColumnType.Timestamp || column.type() instanceof ColumnType.Time) {
            throw name.mistake(Message.of("figure.no-times"));
        }
        return column;
    }
}
