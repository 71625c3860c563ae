package io.landfall.cli.statement;

import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.contract.text.UntrustedText;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.TableQuestions;
import io.landfall.totals.statement.ShownStatement;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines that {@code --yes} leaves out. A recommendation proves nothing, so each cause gets one warning. Files have the same cause
 * if they were asked the same kinds of questions about their lines.
 */
public final class UnprovenAnswers {
    private static final Set<Question.Kind> ABOUT_LINES =
            Set.of(Question.Kind.TOTAL, Question.Kind.SECOND_TABLE, Question.Kind.SHEET, Question.Kind.UNSEEN_ROWS);
    private static final int MAX_NAMES = 3;
    private static final int MAX_LINES = 2;
    private static final int MAX_TEXT = 200;
    private static final int MAX_CELLS_LENGTH = 80;

    private final Map<String, Loss> losses = new TreeMap<>();

    /** What files have beside the sections of their form. A statement has no amounts for it, since it is in no column. */
    private final Map<String, Message> outside = new TreeMap<>();

    /** What one file lacks. */
    private record Loss(String file, Statement statement, Item item, List<Question> questions) {
        /** The subject of a doubt about lines is its reason. Other subjects are lines or sheets of one file. */
        Set<String> cause() {
            return questions.stream()
                    .map(asked -> asked.kind().topic(asked.kind() == Question.Kind.SECOND_TABLE ? asked.subject() : ""))
                    .collect(Collectors.toSet());
        }

        BigDecimal amount(String column) {
            int index = statement.columns().indexOf(column);
            return index < 0 ? BigDecimal.ZERO : item.amount(index);
        }
    }

    /** Adds a file whose answers were the recommendations of these questions. */
    public void add(String file, Statement statement, List<Question> questions) {
        outsideForm(questions).ifPresent(figures -> outside.put(file, figures));
        answered(statement)
                .ifPresent(item -> losses.put(
                        file,
                        new Loss(
                                file,
                                statement,
                                item,
                                questions.stream()
                                        .filter(question -> ABOUT_LINES.contains(question.kind()))
                                        .toList())));
    }

    private static Optional<Item> answered(Statement statement) {
        return statement.item(Kind.ANSWERED).filter(item -> item.lines() > 0);
    }

    private static Optional<Message> outsideForm(List<Question> questions) {
        List<String> sheets = questions.stream()
                .flatMap(question -> TableQuestions.sheetOutsideForm(question).stream())
                .distinct()
                .toList();
        return sheets.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of("statement.outside-form").with("sheets", Decisions.listed(sheets)));
    }

    /** The checks of such a file. They do not claim that no figures are left out, if an answer left some out. */
    public static CheckList checks(CheckList checks, Optional<Statement> statement, List<Question> questions) {
        Optional<Check> failure = statement
                .flatMap(found -> answered(found).map(item -> detail(found, item)))
                .or(() -> outsideForm(questions).map(UnprovenAnswers::detail))
                .map(detail -> new Check(Check.Kind.NOTHING_LEFT_BEHIND, Check.State.FAILS, detail));
        return new CheckList(
                Stream.concat(checks.checks().stream(), failure.stream()).toList());
    }

    private static Message detail(Statement statement, Item item) {
        return detail(new ShownStatement(statement).figures(item));
    }

    private static Message detail(Message figures) {
        return Message.of("statement.unconfirmed").with("figures", figures);
    }

    /** What one file lacks; empty if nothing. */
    public Message about(String file) {
        Loss loss = losses.get(file);
        if (loss != null) {
            return detail(loss.statement(), loss.item());
        }
        return outside.containsKey(file) ? detail(outside.get(file)) : Message.NONE;
    }

    /** One for each cause, each on one line. */
    public List<String> warnings() {
        return warnings(any -> true);
    }

    /** The same for some of the files. */
    public List<String> warnings(Predicate<String> isListed) {
        return Stream.concat(aboutLines(isListed), aboutForms(isListed)).toList();
    }

    private Stream<String> aboutForms(Predicate<String> isListed) {
        Map<Message, List<String>> files = new LinkedHashMap<>();
        outside.forEach((file, figures) -> {
            if (isListed.test(file)) {
                files.computeIfAbsent(figures, any -> new ArrayList<>()).add(file);
            }
        });
        return files.entrySet().stream()
                .map(same -> names(same.getValue()) + ": --yes left out "
                        + same.getKey().onOneLine(MAX_TEXT).english() + ". To decide yourself, run it without --yes.");
    }

    private static String names(List<String> files) {
        return Phrases.first(files, MAX_NAMES).onOneLine(MAX_TEXT).english();
    }

    private Stream<String> aboutLines(Predicate<String> isListed) {
        return losses.values().stream()
                .filter(loss -> isListed.test(loss.file()))
                .collect(Collectors.groupingBy(Loss::cause, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(UnprovenAnswers::warning);
    }

    private static String warning(List<Loss> same) {
        Loss first = same.get(0);
        String files = names(same.stream().map(Loss::file).toList());
        String lines = first.item().excerpts().stream()
                .limit(MAX_LINES)
                .map(line -> UntrustedText.line(
                                StatementText.place(line) + " (" + String.join(" | ", line.cells()), MAX_CELLS_LENGTH)
                        + ")")
                .collect(Collectors.joining(", "));
        boolean isAll = same.size() == 1 && first.item().lines() <= MAX_LINES;
        String examples = (isAll ? ": " : ", such as ")
                + lines
                + (same.size() == 1 ? "" : " of " + UntrustedText.line(first.file(), MAX_TEXT));
        return files + ": --yes left out " + figures(same).onOneLine(MAX_TEXT).english() + " without proof"
                + (lines.isEmpty() ? "" : examples) + ". To decide yourself, run it without --yes.";
    }

    /** The sums over files, which may have different columns. */
    private static Message figures(List<Loss> same) {
        List<String> columns = same.stream()
                .flatMap(loss -> loss.statement().columns().stream())
                .distinct()
                .toList();
        Item all = new Item(
                Kind.UNPROVEN,
                same.stream().mapToLong(loss -> loss.item().lines()).sum(),
                columns.stream()
                        .map(column ->
                                same.stream().map(loss -> loss.amount(column)).reduce(BigDecimal.ZERO, BigDecimal::add))
                        .toList());
        return new ShownStatement(new Statement(columns, List.of(all))).figures(all);
    }
}
