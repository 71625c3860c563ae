package io.landfall.reading.question;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Question.Kind;
import io.landfall.reading.decision.Decisions;
import java.util.List;
import java.util.Map;

/** Questions about the header of a table, and about which field is which column. A {@code scope} is that of the header. */
public final class HeaderQuestions {

    /** The answer that a line is the header. */
    public static final String NAMES = "names";

    /** The answer that the field without a name is the first. */
    public static final String FIRST = "first";

    /** The answer that the file lacks a column. */
    public static final String ABSENT = "absent";

    private HeaderQuestions() {}

    /** Whether a line has the names of a table of this width. To leave it out of the rows means that it has. */
    public static Question header(int width, List<String> cells, Advice advice) {
        Message text = Message.of("draft.header").with("line", Decisions.shown(String.join(", ", cells)));
        Question question = Entry.of(Kind.HEADER, "", String.valueOf(width), text)
                .choice(NAMES, Message.of("draft.header.yes"))
                .choice("row", Message.of("draft.header.no"))
                .question();
        return advice.given(question);
    }

    /** Whether the fields of a file without a header are these columns. */
    public static Question noHeader(String scope, List<String> columns) {
        return Entry.of(
                        Kind.HEADER,
                        "absent",
                        scope,
                        Message.of("question.no-header").with("columns", Decisions.listed(columns)))
                .choice("in-order", Message.of("question.no-header.in-order"))
                .orRefuse();
    }

    /** About rows with one field more than there are names. */
    public static Question unnamedField(String scope, int names) {
        Message text = Message.of("question.unnamed").with("names", names).with("fields", names + 1);
        return Entry.of(Kind.UNNAMED_FIELD, "", scope, text)
                .choice(FIRST, Message.of("question.unnamed.first"))
                .choice("last", Message.of("question.unnamed.last"))
                .orRefuse();
    }

    /** About rows with several fields more. */
    public static Question unnamedFields(String scope, int names, int fields) {
        Message text =
                Message.of("question.unnamed.several").with("names", names).with("fields", fields);
        return Entry.of(Kind.UNNAMED_FIELD, "", scope, text)
                .choice("last", Message.of("question.unnamed.several.last"))
                .orRefuse();
    }

    /** About some rows with a value behind the last column. One answer holds for all headers. */
    public static Question extraValues(long rows, long line, String value) {
        Message text = Message.of("question.extra")
                .with("count", rows)
                .with("line", line)
                .with("value", Decisions.shown(value));
        return Entry.of(Kind.UNNAMED_FIELD, "extra", "rows", text)
                .choice(Decisions.KEEP, Message.of("question.extra.keep"))
                .choice("reject", Message.of("question.extra.reject"))
                .orRefuse();
    }

    /**
     * Which field is a column that the header does not name.
     *
     * @param fields what people call each candidate, by the value of its answer, the likeliest first
     */
    public static Question column(String scope, Column column, Map<String, Message> fields, boolean mayBeAbsent) {
        String header = Decisions.shown(column.source());
        Entry entry = Entry.of(
                Kind.COLUMN,
                column.name(),
                scope,
                Message.of("question.column").with("column", header).with("fields", List.copyOf(fields.values())));
        fields.forEach((value, field) -> entry.choice(
                value, Message.of("question.column.same").with("field", field).with("column", header)));
        return mayBeAbsent
                ? entry.choice(ABSENT, Message.of("question.column.absent")).question()
                : entry.orRefuse();
    }

    /** The answer to a question about several renames that asks about each of them. */
    public static Choice eachAlone() {
        return new Choice(ColumnChoices.EACH_ALONE, Message.of("question.columns.each"));
    }

    /** About all changed columns at once. Each of the {@code matches} settles them all; the likeliest is first. */
    public static Question columns(String scope, Message missing, Message unknown, List<Choice> matches) {
        Entry entry = Entry.of(
                Kind.COLUMN,
                "",
                scope,
                Message.of("question.columns").with("columns", missing).with("fields", unknown));
        matches.forEach(match -> entry.choice(match.value(), match.label()));
        return entry.orRefuse();
    }
}
