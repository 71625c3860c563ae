package io.landfall.reading.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.value.ValuesInText;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.question.ValueQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds values that a contract does not read. A column of figures or dates that is text is named in each file. A file asks about a sign only
 * if its draft left that in {@code landfall.open}: a contract that a person has confirmed may well have only texts, or reject many rows.
 *
 * @param kinds of each field; EMPTY for those that are not to be examined
 * @param isDeclared whether the contract reads a text in a field, such as a word for a missing number
 */
public record UnreadValues(List<String> names, List<CellKind> kinds, BiPredicate<Integer, String> isDeclared) {
    /** In {@code landfall.open}. */
    public static final String TOPIC = "types";

    /** The first rows, which are examined. */
    public static final int MAX_ROWS = 300;

    private static final int MIN_ROWS = 3;
    private static final int MAX_LENGTH = 400;
    private static final Pattern AMOUNT = Pattern.compile("(?<![\\d.,])\\d{1,9}(?:[., ]\\d{3})*[.,]\\d\\d(?![.,]?\\d)");
    private static final Pattern DATE = Pattern.compile("\\b\\d{1,4}([-./])\\d\\d\\1\\d{2,4}\\b");
    private static final Pattern COUNT = Pattern.compile("[1-9]\\d{0,3}");

    /**
     * A sign.
     *
     * @param isUsable whether the rows that would be stored are of use
     */
    public record Sign(String subject, Message text, boolean isUsable) {}

    /** Reports on the rows of a file, and asks about them if its contract has left that open. */
    static void check(Grid rows, Frame frame, int[] columnOfField, Terms terms) throws IOException {
        DatasetContract contract = terms.contract();
        boolean isOpen = contract.reading().open().contains(TOPIC);
        if (!isOpen && !contract.grows()) {
            return;
        }
        List<Column> columns = contract.columns();
        List<Predicate<String>> declared =
                columns.stream().map(terms.declared()).toList();
        List<CellKind> kinds = IntStream.of(columnOfField)
                .mapToObj(column ->
                        column < 0 || (isText(columns.get(column)) && !mayHideValues(contract, columns.get(column)))
                                ? CellKind.EMPTY
                                : CellKind.of(columns.get(column).type()))
                .toList();
        List<Row> first = rows.first(MAX_ROWS, Integer.MAX_VALUE);
        UnreadValues unread = new UnreadValues(
                frame.names(),
                kinds,
                (field, text) -> declared.get(columnOfField[field]).test(text));
        unread.report(first, terms);
        Optional<Sign> found = isOpen ? unread.among(first) : Optional.empty();
        if (found.isPresent()) {
            Sign sign = found.get();
            terms.decisions()
                    .confirms(ValueQuestions.unread(frame.scope(), sign.subject(), sign.text(), sign.isUsable()));
        }
    }

    /** Whether a column is text, and its contract does not say that it has codes, or that it waits for its type. */
    public static boolean mayHideValues(DatasetContract contract, Column column) {
        return isText(column) && OpenTypes.mayChange(contract, column) && !OpenTypes.hasNoType(contract, column);
    }

    private static boolean isText(Column column) {
        return CellKind.of(column.type()) == CellKind.TEXT;
    }

    /** Contracts that were drafted before the check existed get only the note. */
    private void report(List<Row> rows, Terms terms) {
        for (int field : texts()) {
            valuesIn(rows, field).ifPresent(found -> {
                Row row = rows.get(found.example());
                Message text = Message.of("reading.kept-as-text")
                        .with("column", Decisions.shown(names.get(field)))
                        .with("value", Decisions.shown(row.text(field)))
                        .with("line", row.line());
                terms.decisions().note(text);
                if (!found.isOnPurpose() && OpenTypes.keepsRows(terms.contract())) {
                    terms.decisions().check(new Check(Check.Kind.NOTHING_LEFT_BEHIND, Check.State.FAILS, text));
                }
            });
        }
    }

    private Optional<ValuesInText> valuesIn(List<Row> rows, int field) {
        return ValuesInText.in(
                names.get(field), rows.stream().map(row -> row.text(field)).toList());
    }

    /** The most serious sign. */
    public Optional<Sign> among(List<Row> rows) {
        return rejects(rows).or(() -> spelling(rows)).or(() -> onlyText(rows));
    }

    private Optional<Sign> rejects(List<Row> rows) {
        List<Row> misfits = rows.stream().filter(this::isMisfit).toList();
        return misfits.size() < MIN_ROWS || 5 * misfits.size() < rows.size()
                ? Optional.empty()
                : Optional.of(new Sign(
                        "rejects",
                        Message.of("look.rejects")
                                .with("count", misfits.size())
                                .with("rows", rows.size())
                                .with("line", misfits.get(0).line()),
                        2 * misfits.size() < rows.size()));
    }

    private boolean isMisfit(Row row) {
        return row.misquoted()
                || row.extent() > kinds.size()
                || IntStream.range(0, kinds.size())
                        .anyMatch(field -> kinds.get(field).isTyped()
                                && CellKind.amongFigures(row, field) == CellKind.TEXT
                                && WrittenTime.beforeRemark(row.text(field)).isEmpty()
                                && !isDeclared.test(field, row.text(field)));
    }

    private Optional<Sign> onlyText(List<Row> rows) {
        if (kinds.stream().anyMatch(CellKind::isTyped)) {
            return Optional.empty();
        }
        int[] fields = texts();
        List<Row> found = rows.stream().filter(row -> hasValues(row, fields)).toList();
        return found.size() < MIN_ROWS || 10 * found.size() < rows.size()
                ? Optional.empty()
                : Optional.of(new Sign(
                        "text",
                        Message.of("look.only-text")
                                .with(
                                        "text",
                                        Decisions.shown(
                                                String.join(" ", found.get(0).texts())))
                                .with("line", found.get(0).line()),
                        false));
    }

    private int[] texts() {
        return IntStream.range(0, kinds.size())
                .filter(field -> kinds.get(field) == CellKind.TEXT
                        && Stream.of(Meaning.CODE, Meaning.DOTTED_CODE, Meaning.ITEM, Meaning.KEY)
                                .noneMatch(code -> Vocabulary.occursIn(code, names.get(field))))
                .toArray();
    }

    /** A single whole number is often a code, or the number of a house. */
    private static boolean hasValues(Row row, int[] fields) {
        return IntStream.of(fields).mapToObj(row::text).anyMatch(UnreadValues::isValue)
                || row.texts().stream().anyMatch(UnreadValues::isUnsplit)
                || IntStream.of(fields)
                                .mapToObj(row::text)
                                .filter(COUNT.asMatchPredicate())
                                .count()
                        > 1;
    }

    /** An amount beside a wide gap is no code, whatever its header says. */
    private static boolean isUnsplit(String text) {
        return text.length() <= MAX_LENGTH
                && text.contains("   ")
                && AMOUNT.matcher(text).find();
    }

    private static boolean isValue(String text) {
        return switch (CellKind.of(text)) {
            case TIME -> true;
            case NUMBER -> text.contains(".") || text.contains(",");
            case TEXT ->
                text.length() <= MAX_LENGTH
                        && DATE.matcher(text).find()
                        && AMOUNT.matcher(text).find();
            case EMPTY -> false;
        };
    }

    private Optional<Sign> spelling(List<Row> rows) {
        for (int field : texts()) {
            Optional<Row> example =
                    valuesIn(rows, field).filter(found -> !found.isOnPurpose()).map(found -> rows.get(found.example()));
            if (example.isPresent()) {
                return Optional.of(new Sign(
                        "spelling",
                        Message.of("look.spelling")
                                .with("column", Decisions.shown(names.get(field)))
                                .with("text", Decisions.shown(example.get().text(field)))
                                .with("line", example.get().line()),
                        true));
            }
        }
        return Optional.empty();
    }
}
