package io.landfall.contract.internal.mark;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.util.ArrayList;
import java.util.List;

/** Describes marks for people. */
public final class MarkWords {
    private static final int MAX_NAMED = 6;

    private MarkWords() {}

    /** Such as "Subtotals: lines with the text 'Sum…', bold". */
    public static Message of(Mark mark) {
        Message like = mark.like().map(MarkWords::of).orElse(Message.NONE);
        String value = mark.value().isEmpty() ? mark.title() : mark.value();
        return switch (mark.mark()) {
            case READ_SHEET -> Message.of("mark.read-sheet").with("sheet", value);
            case ONLY_SHEET -> Message.of("mark.only-sheet").with("sheet", value);
            case LEAVE_SHEET -> Message.of("mark.leave-sheet").with("sheet", value);
            case CHARSET -> Message.of("mark.charset").with("charset", value);
            case DELIMITER -> Message.of("mark.delimiter").with("delimiter", delimiter(value));
            case HEADER -> Message.of("mark.header").with("names", Phrases.first(mark.names(), MAX_NAMED));
            case TRANSPOSED -> Message.of("mark.transposed").with("names", Phrases.first(mark.names(), MAX_NAMED));
            case NO_HEADER -> Message.of("mark.no-header");
            case COLUMNS ->
                Message.of("mark.columns")
                        .with("first", mark.names().get(0))
                        .with("last", mark.names().get(1));
            case ROWS_AFTER ->
                like.isEmpty()
                        ? Message.of("mark.from-start")
                        : Message.of("mark.rows-after").with("like", like);
            case ROWS_BEFORE ->
                like.isEmpty()
                        ? Message.of("mark.to-end")
                        : Message.of("mark.rows-before").with("like", like);
            case SUBTOTAL -> Message.of("mark.subtotal").with("like", like);
            case GROUP -> Message.of("mark.group").with("like", like);
            case NO_DATA -> Message.of("mark.no-data").with("like", like);
            case DATA -> Message.of("mark.data").with("like", like);
        };
    }

    private static Message delimiter(String value) {
        if (value.length() > 1) {
            return Message.of("layout.spaces");
        }
        return value.equals("\t")
                ? Message.of("layout.tabs")
                : Message.of("layout.delimiter").with("sign", value);
    }

    private static Message of(LinePattern like) {
        List<Message> words = new ArrayList<>();
        if (!like.label().isEmpty()) {
            words.add(
                    like.in().isEmpty()
                            ? Message.of("mark.text").with("text", like.label())
                            : Message.of("mark.text-in")
                                    .with("text", like.label())
                                    .with("column", like.in()));
        } else if (!like.in().isEmpty()) {
            words.add(Message.of("mark.filled").with("column", like.in()));
        }
        like.outline().ifPresent(level -> words.add(Message.of("mark.outline").with("level", level + 1)));
        like.indent().ifPresent(indent -> words.add(Message.of("mark.indent").with("indent", indent)));
        like.traits().forEach(trait -> words.add(of(trait)));
        if (!like.empty().isEmpty()) {
            words.add(Message.of("mark.empty").with("columns", Phrases.first(like.empty(), MAX_NAMED)));
        }
        return words.isEmpty() ? Message.of("mark.any") : Phrases.first(words, words.size());
    }

    private static Message of(LinePattern.Trait trait) {
        return switch (trait) {
            case BOLD -> Message.of("mark.bold");
            case NOT_BOLD -> Message.of("mark.not-bold");
            case INDENTED -> Message.of("mark.indented");
            case CAPITALS -> Message.of("mark.capitals");
            case NUMBERS -> Message.of("mark.numbers");
            case NO_NUMBERS -> Message.of("mark.no-numbers");
            case AFTER_GAP -> Message.of("mark.after-gap");
            case PARENT -> Message.of("mark.parent");
        };
    }
}
