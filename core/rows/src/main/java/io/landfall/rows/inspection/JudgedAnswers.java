package io.landfall.rows.inspection;

import io.landfall.audit.AuditedTable;
import io.landfall.audit.Field;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.container.Container;
import io.landfall.format.record.Row;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.RowLabels;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.question.LostRows;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets the audit judge each answer to a question about lines, before anyone is asked. If only the recommended answer passes, it is taken.
 * Otherwise the question shows the lines in doubt, and each answer's rows and total.
 */
final class JudgedAnswers implements Decisions.Asker {

    /** The subjects of the questions whose answers differ only in which lines are rows, or which cells are filled. */
    private static final Pattern SUBJECTS = Pattern.compile(
            "|sums|groups|highlighted|parts|rates|block|names|headings|blank|lists|whole|unproven|pages|lost|continued|written-once|start|end");

    private static final int MAX_LINES = 5;
    private static final int MAX_FIELDS = 6;

    private final DatasetContract contract;
    private final Original original;
    private final Search search;
    private final Decisions.Asker next;
    private final Map<String, String> given = new HashMap<>();

    /** Inspects the file without judging its questions. */
    interface Search {
        Inspection run(Decisions.Asker asker) throws IOException;
    }

    /** What an answer gives. */
    private record Result(Choice choice, Inspection found, Statement rows) {

        List<Table> tables() {
            return found.layout().orElseThrow().tables();
        }

        boolean has(Check.State state, Predicate<Check> test) {
            return found.layout().orElseThrow().checks().stream()
                    .anyMatch(check -> check.state() == state && test.test(check));
        }

        boolean passes() {
            return !has(Check.State.FAILS, any -> true) && !has(Check.State.NOT_CHECKED, any -> true);
        }

        long inOtherTables() {
            return found.layout()
                    .flatMap(TableLayout::statement)
                    .flatMap(lines -> lines.item(Statement.Kind.OTHER_TABLES))
                    .map(Statement.Item::lines)
                    .orElse(0L);
        }

        /** A total of the whole column includes an opening and a closing balance, and does not make them payments. */
        boolean leavesOutBalances() {
            return found
                            .layout()
                            .flatMap(TableLayout::statement)
                            .flatMap(own -> own.item(Statement.Kind.UNPROVEN))
                            .stream()
                            .flatMap(item -> item.excerpts().stream())
                            .filter(line -> line.cells().stream().anyMatch(RowLabels::namesBalance))
                            .count()
                    > 1;
        }

        /** The check has a detail if only subtotals agree. */
        boolean agreesWithTotal() {
            return has(
                    Check.State.HOLDS,
                    check -> check.kind() == Check.Kind.OWN_TOTAL
                            && check.detail().isEmpty());
        }
    }

    JudgedAnswers(DatasetContract contract, Original original, Search search, Decisions.Asker next) {
        this.contract = contract;
        this.original = original;
        this.search = search;
        this.next = next;
    }

    /** Each answer reads the whole file, so those of a large file are not judged. */
    static boolean judges(Question question, Original original) {
        return original.length() <= ScanInPassing.LARGE_BYTES
                && question.choices().stream().anyMatch(choice -> choice.value().equals(Decisions.KEEP))
                && (question.kind() == Question.Kind.TOTAL
                        || (question.kind() == Question.Kind.SECOND_TABLE
                                && SUBJECTS.matcher(question.subject()).matches()));
    }

    @Override
    public String ask(Question question) throws UnreadableFileException {
        if (!given.containsKey(question.id())) {
            try {
                given.put(question.id(), judges(question, original) ? judged(question) : next.ask(question));
            } catch (UnreadableFileException e) {
                throw e;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return given.getOrDefault(question.id(), "");
    }

    private String judged(Question question) throws IOException {
        List<Result> results = new ArrayList<>();
        for (Choice choice : question.choices()) {
            if (!choice.value().equals(Question.REFUSE)) {
                result(question, choice).ifPresent(results::add);
            }
        }
        List<Result> passing = results.stream().filter(Result::passes).toList();
        Optional<Result> only = Optional.of(passing)
                .filter(any -> results.size() > 1 && passing.size() == 1)
                .map(one -> one.get(0));
        // To take every line as a row loses none, so that answer passes too easily to win alone. The file's own total
        // must speak for it.
        // Nor does it prove anything to call lines another table.
        Optional<Result> proven = only.filter(
                        result -> results.stream().allMatch(other -> other.inOtherTables() >= result.inOtherTables()))
                .filter(result -> !result.choice.value().equals(Decisions.KEEP)
                        || question.subject().equals("written-once")
                        || (result.agreesWithTotal()
                                && results.stream().noneMatch(Result::leavesOutBalances)
                                && results.stream()
                                                .filter(Result::agreesWithTotal)
                                                .count()
                                        == 1));

        if (proven.isPresent() && question.recommended().equals(proven.map(Result::choice))) {
            return proven.get().choice.value();
        }
        List<Choice> choices = new ArrayList<>();
        List<Long> counts = new ArrayList<>();
        for (Choice choice : question.choices()) {
            Optional<Result> result =
                    results.stream().filter(each -> each.choice.equals(choice)).findFirst();
            choices.add(result.isPresent() ? shown(result.get(), results) : choice);
            counts.add(result.map(each -> each.rows.linesInFile()).orElse(0L));
        }
        Question shown = question.withChoices(choices);
        return next.ask(
                proven.map(result -> shown.recommending(question.choices().indexOf(result.choice)))
                        .orElseGet(() -> LostRows.weighed(shown, counts)));
    }

    /** Empty if the answer stores nothing. It is only assumed, so that it explains no line to the audit. */
    private Optional<Result> result(Question question, Choice choice) throws IOException {
        Decisions.Asker further = LostRows.alike(question, choice);
        try {
            Inspection found = search.run(asked -> asked.id().equals(question.id())
                    ? choice.value()
                    : given.containsKey(asked.id()) ? given.get(asked.id()) : further.ask(asked));
            return found.layout().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Result(choice, found, Previews.rows(contract, original, found)));
        } catch (UnreadableFileException e) {
            return Optional.empty();
        }
    }

    /** The answer with its total, and with the lines that only it stores; or else with its first rows. */
    private Choice shown(Result result, List<Result> all) throws IOException {
        Optional<Statement.Item> counted = result.rows.item(Statement.Kind.COUNTED);
        Message label = Message.of("audit.answer")
                .with("answer", result.choice.label())
                .with("rows", counted.map(Statement.Item::lines).orElse(0L))
                .with(
                        "total",
                        result.rows.columns().isEmpty()
                                ? Message.NONE
                                : Message.of("audit.answer.total")
                                        .with(
                                                "column",
                                                Decisions.shown(
                                                        result.rows.columns().get(0)))
                                        .with(
                                                "amount",
                                                counted.map(item -> item.amount(0))
                                                        .orElse(BigDecimal.ZERO)))
                .with(
                        "rejected",
                        result.rows
                                .item(Statement.Kind.REJECTED)
                                .map(item -> Message.of("audit.answer.rejected").with("rows", item.lines()))
                                .orElse(Message.NONE));
        Choice labelled = new Choice(result.choice.value(), label);
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            List<AuditedTable> tables =
                    new FileAudit(contract, original, container, result.found, new Decisions(Map.of(), next)).tables();
            for (int index = 0; index < tables.size(); index++) {
                List<Row> lines =
                        linesInDoubt(tables.get(index), result.tables().get(index), all);
                if (!lines.isEmpty()) {
                    return withLines(
                            labelled, lines, tables.get(index).columns().fields());
                }
            }
        }
        return Previews.withFirstRows(labelled, contract, original, result.found, column -> false);
    }

    private static List<Row> linesInDoubt(AuditedTable cells, Table own, List<Result> all) throws IOException {
        SkippedLines skipped = new SkippedLines(own.lines().skipped());
        List<SkippedLines> others = all.stream()
                .flatMap(result -> result.tables().stream())
                .filter(table -> table.entry() == own.entry()
                        && table.syntax().equals(own.syntax())
                        && table.fields().count() == own.fields().count())
                .map(table -> new SkippedLines(table.lines().skipped()))
                .toList();
        List<Row> lines = new ArrayList<>();
        cells.cells().read(row -> {
            if (!skipped.contains(row.line()) && others.stream().anyMatch(other -> other.contains(row.line()))) {
                lines.add(row);
            }
            return lines.size() < MAX_LINES;
        });
        return lines;
    }

    /** Shows the number of each line, and the fields that they fill: the amounts, and the first of the others. */
    private static Choice withLines(Choice choice, List<Row> lines, List<Field> fields) {
        List<Integer> shown = IntStream.range(0, fields.size())
                .filter(field -> lines.stream().anyMatch(row -> !row.isBlank(field)))
                .boxed()
                .sorted(Comparator.comparing(field -> fields.get(field).amount() != 0))
                .limit(MAX_FIELDS - 1)
                .sorted()
                .toList();
        return new Choice(
                choice.value(),
                choice.label(),
                Stream.concat(
                                Stream.of("#"),
                                shown.stream().map(field -> fields.get(field).name()))
                        .toList(),
                lines.stream()
                        .map(row -> Stream.concat(
                                        Stream.of(String.valueOf(row.line())),
                                        shown.stream().map(field -> Decisions.shown(row.text(field))))
                                .toList())
                        .toList());
    }
}
