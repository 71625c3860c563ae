package io.landfall.contract.ledger;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.message.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All rejected rows of a file by cause and value, and what has been corrected in it.
 *
 * @param titles the headers of the columns whose cells can be changed, by their names
 * @param causes the most frequent ones first
 * @param filter which rows are listed
 * @param skip how many of those come before the listed ones
 * @param matching how many there are
 * @param corrections what people have changed or dropped in this file
 * @param lasting the replacements of the contract in force
 */
public record RejectOverview(
        Map<String, String> titles,
        List<Cause> causes,
        Filter filter,
        long skip,
        long matching,
        List<Message> corrections,
        List<Lasting> lasting) {
    public RejectOverview {
        titles = Map.copyOf(titles);
        causes = List.copyOf(causes);
        corrections = List.copyOf(corrections);
        lasting = List.copyOf(lasting);
    }

    /**
     * A rule that rows break. A row with several faults counts for each.
     *
     * @param column empty if the rule is about the whole row
     * @param title the header of the column
     * @param example what is wrong with the first row
     * @param values the most frequent ones
     */
    public record Cause(
            String column,
            String title,
            String rule,
            long rows,
            Message example,
            List<Value> values,
            List<Proposal> proposals) {
        public Cause {
            values = List.copyOf(values);
            proposals = List.copyOf(proposals);
        }
    }

    /** An invalid value, how many rows have it, and the first of them. */
    public record Value(String text, long rows, RowPlace first) {}

    /** A replacement that makes the values of so many rows valid, and one of those values. */
    public record Proposal(Replacement replacement, long rows, String example) {}

    /** A replacement for all files, and the header of its column. */
    public record Lasting(Replacement replacement, String title) {}

    /** Selects faults; what is absent may be anything. */
    public record Filter(Optional<String> column, Optional<String> rule, Optional<String> value) {
        public static final Filter ALL = new Filter(Optional.empty(), Optional.empty(), Optional.empty());

        /** What the arguments of a valid command select. */
        public static Filter of(Map<String, String> arguments) {
            return new Filter(Argument.COLUMN.in(arguments), Argument.RULE.in(arguments), Argument.VALUE.in(arguments));
        }

        /** A request with the arguments for this selection. */
        public Request addTo(Request request) {
            Map<String, String> all = new HashMap<>(request.arguments());
            column.ifPresent(text -> all.put(Argument.COLUMN.key(), text));
            rule.ifPresent(text -> all.put(Argument.RULE.key(), text));
            value.ifPresent(text -> all.put(Argument.VALUE.key(), text));
            return new Request(request.verb(), all);
        }
    }
}
