package io.landfall.contract.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a file was read, for people.
 *
 * @param lines its layout, then what was left out, by kind
 * @param answered whether that depends on answers
 * @param checks of its stored rows; a kind that is absent was not checked
 * @param statement without its places; empty if the file was not audited
 */
public record FileReading(
        List<Message> lines,
        boolean answered,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Check> checks,

        Optional<Statement> statement) {

    /** Shortens the lists. */
    public FileReading {
        lines = lines.stream()
                .limit(1L + LeftOut.Kind.values().length)
                .map(Message::shortened)
                .toList();
        checks = checks.stream().limit(Check.Kind.values().length).toList();
        statement = statement.map(Statement::withoutPlaces);
    }

    /** Without a statement. */
    public FileReading(List<Message> lines, boolean answered, List<Check> checks) {
        this(lines, answered, checks, Optional.empty());
    }

    /** Without checks. */
    public FileReading(List<Message> lines, boolean answered) {
        this(lines, answered, List.of());
    }

    /** Empty if the entry has no layout, answers or checks. */
    public static Optional<FileReading> of(LedgerEntry entry) {
        List<Message> lines = entry.layout().map(FileReading::inWords).orElse(List.of());
        boolean answered = !entry.allAnswers().isEmpty();
        return lines.isEmpty() && !answered && entry.checks().isEmpty()
                ? Optional.empty()
                : Optional.of(new FileReading(lines, answered, entry.checks(), entry.statement()));
    }

    private static List<Message> inWords(TableLayout layout) {
        Map<LeftOut.Kind, LeftOut> byKind = new EnumMap<>(LeftOut.Kind.class);
        for (Table table : layout.tables()) {
            table.lines()
                    .leftOut()
                    .forEach(lines -> byKind.merge(
                            lines.kind(),
                            lines,
                            (first, next) -> new LeftOut(first.kind(), first.count() + next.count(), first.first())));
        }
        List<Message> words = new ArrayList<>(List.of(layout.inWords()));
        for (LeftOut lines : byKind.values()) {
            Message kind = name(lines.kind());
            words.add(
                    lines.first().isEmpty()
                            ? Message.of("left-out.count").with("kind", kind).with("count", lines.count())
                            : Message.of("left-out.lines")
                                    .with("kind", kind)
                                    .with("count", Math.min(2, lines.count()))
                                    .with("lines", Phrases.some(lines.first(), lines.count())));
        }
        return words;
    }

    private static Message name(LeftOut.Kind kind) {
        return switch (kind) {
            case TITLE -> Message.of("reading.title");
            case BLANK -> Message.of("reading.blank");
            case SEPARATOR -> Message.of("reading.separator");
            case REPEATED_HEADER -> Message.of("reading.repeated-header");
            case UNITS -> Message.of("reading.units");
            case GROUP_HEADING -> Message.of("reading.heading");
            case SUBTOTAL -> Message.of("reading.subtotal");
            case TOTAL -> Message.of("left-out.total");
            case FOOTER -> Message.of("reading.footer");
        };
    }
}
