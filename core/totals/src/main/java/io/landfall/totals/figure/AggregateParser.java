package io.landfall.totals.figure;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what stands between the brackets of an aggregate.
 *
 * @param own the figure's dataset
 * @param read the aggregate's dataset
 */
record AggregateParser(DatasetContract own, DatasetContract read, FigureParser figures) {

    static boolean isCondition(Node node) {
        return node.kind() == Kind.TEXT
                || isComparison(node)
                || (node.kind() == Kind.WORD
                        && Set.of("AND", "OR", "NOT", "ISBLANK").contains(node.text()));
    }

    static boolean isComparison(Node node) {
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

    /** Takes what the aggregate around it names. */
    Aggregate call(Node call, Map<String, String> inherited) {
        Aggregate.Kind kind = Aggregate.Kind.valueOf(call.text());
        boolean countsRows = kind == Aggregate.Kind.DURATION
                || (kind == Aggregate.Kind.COUNT && call.parts().stream().allMatch(AggregateParser::isCondition));
        int values = kind == Aggregate.Kind.PERCENTILE ? 2 : 1;
        if (!countsRows) {
            call.require(values, Integer.MAX_VALUE);
        }
        List<Node> parts =
                call.parts().subList(countsRows ? 0 : values, call.parts().size());
        for (Node part : parts) {
            if (!isCondition(part)) {
                throw part.mistake(Message.of("formula.needs-condition"));
            }
        }
        List<Node> texts = parts.stream()
                .filter(part -> part.kind() == Kind.TEXT)
                .collect(Collectors.toCollection(ArrayList::new));
        Optional<Node> ofSection = texts.stream().filter(this::namesSection).findFirst();
        ofSection.ifPresent(texts::remove);
        Optional<FormSection> section = ofSection.flatMap(text -> sections().section(text.text()));
        Map<String, String> named = named(texts, section.or(() -> sectionOfColumns(call)));
        inherited.forEach(named::putIfAbsent);
        Place place = new Place(section, Optional.ofNullable(named.get(GroupKeys.OWN_LINE)));
        section.ifPresent(
                chosen -> place.line.filter(line -> !chosen.hasLine(line)).ifPresent(line -> {
                    throw notIn(chosen, line, call);
                }));
        List<Node> conditions =
                parts.stream().filter(part -> part.kind() != Kind.TEXT).toList();
        Optional<Node> ofRun = call.parts().stream()
                .limit(1)
                .filter(value -> kind.isEnd() && !conditions.isEmpty() && isArgument(value))
                .findFirst();
        ScanParser scan = new ScanParser(this, named);
        RowTerm term = countsRows || ofRun.isPresent() ? RowTerm.ONE : value(call, kind, place, scan);
        if (section.isPresent()
                && term.columns().stream().map(sections()::sectionOf).allMatch(Optional::isEmpty)) {
            // Otherwise its columns already choose the rows of the section.
            named.put(
                    sections().sectionColumn().orElseThrow(() -> unknown(ofSection.orElseThrow(), List.of())),
                    section.get().name());
        }
        TotalRules rules = TotalRules.of(read);
        if (!needsScan(call, kind, !conditions.isEmpty() || !named.isEmpty())) {
            return new Aggregate(
                    rules,
                    kind,
                    term,
                    named,
                    conditions.stream().map(this::condition).toList());
        }
        Optional<Node> share =
                call.parts().stream().limit(countsRows ? 0 : values).skip(1).findFirst();
        return checked(
                new Aggregate(rules, kind, term, named, List.of(), Optional.of(scan.scan(conditions, share, ofRun))),
                call);
    }

    /** The first row of a run that meets a condition is found by its time, and a slow channel may need the rows before it. */
    private boolean needsScan(Node call, Aggregate.Kind kind, boolean choosesRows) {
        return kind.needsScan()
                || (kind.isEnd() && choosesRows && Recording.of(read).isPresent())
                || call.parts().stream().flatMap(FigureParser::leaves).anyMatch(leaf -> !isColumn(leaf));
    }

    /** A scan does not know which values of a balance count, or how the totals of a form are calculated. */
    private Aggregate checked(Aggregate scanned, Node call) {
        if (scanned.kind().isOverTime()) {
            requireTime(call);
        }
        if (scanned.kind() == Aggregate.Kind.SUM
                && (scanned.rules().form().isPresent()
                        || Set.of(Measure.Summary.FIRST, Measure.Summary.LAST, Measure.Summary.AVERAGED)
                                .contains(scanned.measure().summary()))) {
            throw call.mistake(Message.of("figure.only-columns"));
        }
        return scanned;
    }

    void requireTime(Node call) {
        if (Recording.timeOf(read).isEmpty()) {
            throw call.mistake(Message.of("formula.no-time"));
        }
    }

    /** Inside an aggregate, a column goes before a figure and a parameter. The lines of a form have no parameters. */
    boolean isColumn(Node node) {
        return node.kind() == Kind.DATASET
                || (node.kind() == Kind.NAME
                        && (!own.formulaNames().find(node.text()).isEmpty()
                                || (own.overview().summaries().form().isPresent() && !figures.isFigure(node))));
    }

    /** The columns and the calls of SECONDS, but for those in further aggregates. */
    Stream<Node> ofRows(Node node) {
        return FigureParser.leaves(node).filter(leaf -> isColumn(leaf) || FigureParser.isCall(leaf, "SECONDS"));
    }

    /** Whether it is calculated from other figures or parameters alone. */
    boolean isArgument(Node node) {
        return FigureParser.leaves(node).findAny().isPresent()
                && ofRows(node).findAny().isEmpty();
    }

    /** Where nothing reads the rows, an unknown name is a misspelt column. */
    void requireRows(Node node) {
        if (isArgument(node)) {
            FigureParser.leaves(node)
                    .filter(FigureParser::isName)
                    .filter(name -> !figures.isFigure(name))
                    .forEach(this::column);
        }
    }

    /** The section and the line that an aggregate names. */
    private record Place(Optional<FormSection> section, Optional<String> line) {}

    private SectionNames sections() {
        return new SectionNames(read);
    }

    /** A line goes before a section of the same name. */
    private boolean namesSection(Node text) {
        return sections().section(text.text()).isPresent()
                && read.overview()
                        .summaries()
                        .form()
                        .flatMap(form -> form.line(text.text()))
                        .isEmpty();
    }

    private Optional<FormSection> sectionOfColumns(Node call) {
        return FigureParser.names(call)
                .map(name -> name.kind() == Kind.DATASET ? name.part(0) : name)
                .flatMap(name -> read.formulaNames().only(name.text()).flatMap(sections()::sectionOf).stream())
                .findFirst();
    }

    private Map<String, String> named(List<Node> texts, Optional<FormSection> section) {
        Map<String, String> named = new HashMap<>();
        for (Node text : texts) {
            Map.Entry<String, String> meant = meaning(text, section);
            if (named.put(meant.getKey(), meant.getValue()) != null) {
                throw text.mistake(Message.of("figure.named-twice"));
            }
        }
        return named;
    }

    /** Forms were once read as one table, in which all sections had the headers of the first. Figures may still use those. */
    private String columnAt(Place place, Node name) {
        if (place.section.isPresent()) {
            FormSection section = place.section.get();
            String column = sections()
                    .column(section, (name.kind() == Kind.DATASET ? name.part(0) : name).text())
                    .orElseGet(() -> column(name).name());
            if (!sections().sectionOf(column).orElse(section).equals(section)) {
                throw notIn(section, read.titleOf(column), name);
            }
            return column;
        }
        String written = column(name).name();
        if (place.line.isEmpty()) {
            return written;
        }
        String line = place.line.get();
        String column = sections()
                .columnIn(line, written)
                .orElseThrow(() -> name.mistake(
                        Message.of("figure.no-cell").with("line", line).with("column", read.titleOf(written))));
        if (!column.equals(written)) {
            figures.note(Message.of("figure.same-place")
                    .with("line", line)
                    .with("column", read.titleOf(written))
                    .with("other", read.titleOf(column)));
        }
        return column;
    }

    private static FormulaException notIn(FormSection section, String name, Node at) {
        return at.mistake(Message.of("figure.not-in-section")
                .with("section", section.name())
                .with("name", name));
    }

    private RowTerm value(Node call, Aggregate.Kind kind, Place place, ScanParser scan) {
        requireRows(call.part(0));
        if (kind.isEnd()
                && FigureParser.isName(call.part(0))
                && place.section.isEmpty()
                && StoredTimes.isTime(anyColumn(call.part(0)))) {
            return RowTerm.text(anyColumn(call.part(0)).name());
        }
        RowTerm term = scan.term(call.part(0), name -> RowTerm.of(read, columnAt(place, name)));
        if (ofRows(call.part(0)).findAny().isEmpty() || term.type() == RowTerm.Type.TEST) {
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
            case SUM, AVERAGE, MIN, MAX, MEDIAN, PERCENTILE, STDEV, RMS, DURATION, INTEGRAL ->
                term.asNumber(call.part(0));
            case COUNT, FIRST, LAST, ONLY -> term;
        };
    }

    RowTerm term(Node node) {
        return RowTerm.of(
                node,
                part -> Optional.of(part)
                        .filter(FigureParser::isName)
                        .map(name -> RowTerm.of(read, column(name).name())));
    }

    /** A column in a condition. */
    Column tested(Node name) {
        if (column(name).type() instanceof ColumnType.Date) {
            throw name.mistake(Message.of("figure.no-times"));
        }
        return column(name);
    }

    private Aggregate.Condition condition(Node root) {
        Map<Node, RowTerm> terms = new LinkedHashMap<>();
        Evaluator.check(root, node -> {
            if (FigureParser.isName(node)) {
                terms.put(node, RowTerm.of(read, tested(node).name()));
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

    /** The group and the key that a text names. The lines of a section go before others with the same label or code. */
    private Map.Entry<String, String> meaning(Node text, Optional<FormSection> section) {
        String written = text.text().strip();
        Optional<FixedForm> itsForm = read.overview().summaries().form();
        Optional<FixedForm> form = itsForm.or(own.overview().summaries()::form);
        List<String> known = new ArrayList<>(own.senders().names());
        form.map(FixedForm::lines).ifPresent(known::addAll);
        known.addAll(sections().names());
        Map<String, String> found = new HashMap<>();
        form.flatMap(lines ->
                        lines.line(section.flatMap(near -> near.line(written)).orElse(written)))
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
            throw unknown(text, known);
        }
        return found.entrySet().iterator().next();
    }

    private static FormulaException unknown(Node text, List<String> known) {
        String written = text.text().strip();
        return text.mistake(Message.of("figure.unknown-text")
                .with("text", written)
                .with("hint", Phrases.didYouMean(written, known)));
    }

    Column column(Node name) {
        Column column = anyColumn(name);
        if (StoredTimes.isTime(column)) {
            throw (name.kind() == Kind.DATASET ? name.part(0) : name).mistake(Message.of("figure.no-times"));
        }
        return column;
    }

    private Column anyColumn(Node node) {
        if (!figures.datasetOf(node).dataset().equals(read.dataset())) {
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
        return read.columns().get(read.indexOf(found.get(0)));
    }
}
