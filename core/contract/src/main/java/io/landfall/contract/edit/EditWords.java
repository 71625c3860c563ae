package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.dataset.ContractKey;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaWords;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.mark.MarkWords;
import io.landfall.contract.internal.series.SeriesWords;
import io.landfall.contract.internal.title.TitleCell;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes edits for people. */
public final class EditWords {
    private static final Pattern DECIMAL = Pattern.compile("decimal\\((\\d+),(\\d+)\\)");
    private static final int MAX_NAMED = 10;

    private EditWords() {}

    /** One line for each attribute in which two versions of a contract differ. */
    public static List<Message> between(Attributes before, Attributes now) {
        return now.since(before).stream().map(edit -> line(edit, before, now)).toList();
    }

    private static Message line(Edit edit, Attributes before, Attributes now) {
        boolean isNew = before.of(edit.column(), Attribute.TITLE).isUnset();
        String column =
                (isNew ? now : before).of(edit.column(), Attribute.TITLE).text();
        if (edit.set() == Attribute.HEADER && (isNew || edit.isUnset())) {
            return isNew
                    ? Message.of("edit.added").with("column", column)
                    : Message.of("edit.dropped").with("column", column);
        }
        Message change =
                Message.of("common.about").with("subject", label(edit.set())).with("message", value(edit, now));
        return edit.column().isEmpty()
                ? change
                : Message.of("edit.of-column").with("column", column).with("change", change);
    }

    /** What people call an attribute. */
    public static Message label(Attribute attribute) {
        return attribute.label();
    }

    public static Message value(Edit edit, Attributes contract) {
        if (edit.isUnset()) {
            return Message.of("edit.none");
        }
        JsonNode value = edit.to();
        Evaluation evaluation = contract.contract().evaluation();
        return switch (edit.set()) {
            case HEADER, TITLE, FORMAT, ZONE, ALLOWED -> Phrases.first(edit.texts(), MAX_NAMED);
            case MINIMUM, MAXIMUM -> Message.of("edit.limit").with("limit", edit.text());
            case REPLACEMENTS ->
                Phrases.first(value.valueStream().map(EditWords::replacement).toList(), MAX_NAMED);
            case FROM_TITLE -> Message.text(TitleCell.of(value).shown());
            case UNIT -> Message.text(edit.text());
            case FORMULA -> FormulaWords.written("", edit.text());
            case PHASES ->
                evaluation.phasesOf(edit.column()).map(FormulaWords::of).orElse(Message.NONE);
            case SPIKES ->
                evaluation.spikesOf(edit.column()).map(FormulaWords::of).orElse(Message.NONE);
            case RULES ->
                Phrases.first(evaluation.rules().stream().map(FormulaWords::of).toList(), MAX_NAMED);
            case FIGURES ->
                Phrases.first(
                        contract.contract().overview().summaries().figures().stream()
                                .map(figure -> FormulaWords.written(figure.name() + " = ", figure.formula()))
                                .toList(),
                        MAX_NAMED);
            case LIMITS ->
                Phrases.first(
                        evaluation.limits().stream()
                                .map(limit -> FormulaWords.of(
                                        limit, contract.contract().titleOf(limit.column())))
                                .toList(),
                        MAX_NAMED);
            case MARKS ->
                Phrases.first(Mark.listOf(value).stream().map(MarkWords::of).toList(), MAX_NAMED);
            case REQUIRED, FROM_SENDER -> Message.of("edit.yes");
            case TYPE, SAME_KEY, UNUSUAL, AFTER, REPORT_LANGUAGE -> choice(edit.text());
            case RECORDING -> RecordingEdits.inWords(value, contract.contract());
            case KEY, DELIVERY, MONTH, SUMS, FIRST, LAST, AVERAGED, CATEGORY, CHANNELS ->
                Phrases.first(
                        edit.texts().stream().map(contract.contract()::titleOf).toList(), MAX_NAMED);
            case SERIES -> contract.contract().series().map(SeriesWords::of).orElse(Message.NONE);
            case FIXED_FORM ->
                withFormulas(
                        value.path("formulas").size(),
                        Message.of("lines.by")
                                .with(
                                        "columns",
                                        value.path("by")
                                                .valueStream()
                                                .map(JsonNode::asText)
                                                .map(contract.contract()::titleOf)
                                                .toList()));
            case SENDERS -> Phrases.first(value.findValuesAsText("name"), MAX_NAMED);
            case EXPECTED ->
                Message.of("edit.expected")
                        .with("every", choice(value.path("every").asText()))
                        .with("days", value.path("days").asInt())
                        .with("time", value.path("time").asText())
                        .with("zone", value.path("zone").asText());
            default -> declared(edit.set().key().orElseThrow(), edit, contract.contract());
        };
    }

    private static Message declared(ContractKey<?> key, Edit edit, DatasetContract contract) {
        return key.words(contract, edit.column()).orElseGet(() -> switch (key.field()) {
            case NONE, TEXT, NUMBER -> Message.text(edit.to().asText().strip());
            case SWITCH -> Message.of("edit.yes");
            case CHOICE -> choice(edit.text());
            case LINES -> Phrases.first(edit.texts(), MAX_NAMED);
        });
    }

    /** An item of {@link Attribute#REPLACEMENTS}. */
    public static Message replacement(JsonNode item) {
        return Message.of("edit.replacement")
                .with("text", item.path("part").asText(item.path("value").asText()))
                .with("by", item.path("by").asText());
    }

    /** A type, or another of the fixed words that attributes have as values. */
    public static Message choice(String word) {
        Matcher decimal = DECIMAL.matcher(word);
        if (decimal.matches()) {
            int scale = Integer.parseInt(decimal.group(2));
            return decimal.group(1).equals("18")
                    ? Message.of("edit.choice.decimal").with("scale", scale)
                    : Message.of("edit.choice.short-decimal")
                            .with("scale", scale)
                            .with("digits", Integer.parseInt(decimal.group(1)) - scale);
        }
        return switch (word) {
            case "string" -> Message.of("edit.choice.string");
            case "integer" -> Message.of("edit.choice.integer");
            case "number" -> Message.of("edit.choice.number");
            case "boolean" -> Message.of("edit.choice.boolean");
            case "date" -> Message.of("edit.choice.date");
            case "time" -> Message.of("edit.choice.time");
            case "timestamp" -> Message.of("edit.choice.timestamp");
            case "last" -> Message.of("edit.choice.last");
            case "first" -> Message.of("edit.choice.first");
            case "reject" -> Message.of("edit.choice.reject");
            case "warn" -> Message.of("edit.choice.warn");
            case "hold" -> Message.of("edit.choice.hold");
            case "ignore" -> Message.of("edit.choice.ignore");
            case "keep" -> Message.of("edit.choice.keep");
            case "archive" -> Message.of("edit.choice.archive");
            case "delete" -> Message.of("edit.choice.delete");
            case "day" -> Message.of("edit.choice.day");
            case "week" -> Message.of("edit.choice.week");
            case "month" -> Message.of("edit.choice.month");

            case "en" -> Message.of("edit.choice.english");
            case "ru" -> Message.of("edit.choice.russian");
            default -> Message.text(word);
        };
    }

    private static Message withFormulas(int count, Message form) {
        return count == 0
                ? form
                : Message.all(List.of(form, Message.of("arithmetic.count").with("count", count)));
    }
}
