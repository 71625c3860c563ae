package io.landfall.contract.internal.upgrade.audit;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Excerpt;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is to be reported of a generation that was stored without an audit.
 *
 * @param statement only the lines that were left out without proof, with numbers and amounts but without cells
 * @param losses what else is lost, such as a column of figures
 * @param problem why it could not be audited; {@link Message#NONE} if it was
 */
public record LateAudit(Statement statement, List<Message> losses, Message problem) {
    private static final Set<Kind> REPORTED = Set.of(Kind.UNPROVEN, Kind.DIFFERING_SUMS, Kind.ANSWERED);
    private static final int MAX_LINES = 5;

    /** Under which heading a file is listed. */
    public enum Group {
        /** It has lines that are in no row without proof, or sums that differ from its rows. */
        LOST,
        /** Only an answer left such lines out. It may have been a recommendation that no one looked at. */
        ANSWERED,
        UNAUDITED
    }

    public LateAudit {
        losses = List.copyOf(losses);
    }

    /** Of a file with this statement, and losses that no statement shows; empty if it has nothing to report. */
    public static Optional<LateAudit> of(Statement whole, List<Message> losses) {
        List<Item> items = whole.items().stream()
                .filter(item -> REPORTED.contains(item.kind()))
                .map(LateAudit::withoutCells)
                .toList();
        return items.isEmpty() && losses.isEmpty()
                ? Optional.empty()
                : Optional.of(new LateAudit(new Statement(whole.columns(), items), losses, Message.NONE));
    }

    public static LateAudit failed(Message problem) {
        return new LateAudit(new Statement(List.of(), List.of()), List.of(), problem.shortened());
    }

    private static Item withoutCells(Item item) {
        List<Excerpt> lines = item.excerpts().stream()
                .map(excerpt -> new Excerpt(excerpt.sheet(), excerpt.line(), List.of()))
                .toList();
        return new Item(item.kind(), item.lines(), item.amounts(), List.of(), lines);
    }

    public Group group() {
        if (!problem.isEmpty()) {
            return Group.UNAUDITED;
        }
        return losses.isEmpty() && statement.items().stream().allMatch(item -> item.kind() == Kind.ANSWERED)
                ? Group.ANSWERED
                : Group.LOST;
    }

    /** The largest amount of its first item, without the sign. */
    BigDecimal amountAtStake() {
        return statement.items().stream()
                .limit(1)
                .flatMap(item -> item.amounts().stream())
                .map(BigDecimal::abs)
                .reduce(BigDecimal.ZERO, BigDecimal::max);
    }

    /** The problem, or one phrase for each item and loss, such as "2 lines are in no row (lines 7, 9): Amount 120.50". */
    public List<Message> inWords() {
        return problem.isEmpty()
                ? Stream.concat(statement.items().stream().map(this::inWords), losses.stream())
                        .toList()
                : List.of(problem);
    }

    private Message inWords(Item item) {
        Message what;
        if (item.kind() == Kind.UNPROVEN) {
            what = Message.of("late-audit.unproven").with("lines", item.lines());
        } else if (item.kind() == Kind.DIFFERING_SUMS) {
            what = Message.of("late-audit.differing").with("lines", item.lines());
        } else {
            what = Message.of("late-audit.answered").with("lines", item.lines());
        }
        List<Message> lines =
                item.excerpts().stream().limit(MAX_LINES).map(LateAudit::line).toList();
        if (!lines.isEmpty()) {
            what = Message.of("late-audit.where")
                    .with("what", what)
                    .with("count", item.lines())
                    .with("lines", Phrases.some(lines, item.lines()));
        }
        List<Message> amounts = IntStream.range(0, statement.columns().size())
                .filter(column -> item.amount(column).signum() != 0)
                .mapToObj(column -> Message.of("late-audit.amount")
                        .with("column", statement.columns().get(column))
                        .with("amount", item.amount(column)))
                .toList();
        if (amounts.isEmpty()) {
            return what;
        }
        return item.kind() == Kind.DIFFERING_SUMS
                ? Message.of("late-audit.stated").with("what", what).with("amounts", amounts)
                : Message.of("late-audit.amounts").with("what", what).with("amounts", amounts);
    }

    private static Message line(Excerpt excerpt) {
        return Message.text((excerpt.sheet().isEmpty() ? "" : excerpt.sheet() + "!") + excerpt.line());
    }
}
