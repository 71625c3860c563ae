package io.landfall.contract.internal.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.Kind;
import io.landfall.contract.reading.Check.State;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The checks of one file, at most one of each kind. A check of its own rows that was not reported is not checked. The other kinds
 * need senders, dates or other files, and are listed only if they were reported.
 */
public record CheckList(List<Check> checks) {
    private static final List<Kind> OF_EVERY_FILE =
            List.of(Kind.OWN_TOTAL, Kind.NO_SUMS_AMONG_ROWS, Kind.NOTHING_LEFT_BEHIND);
    private static final List<Kind> STATED_ELSEWHERE =
            List.of(Kind.COLUMNS_CONTINUE, Kind.USUAL, Kind.NOTHING_TWICE, Kind.FOLDER_AGREES);

    /** Adds the missing kinds. */
    public CheckList {
        List<Check> reported = checks;
        Stream<Check> missing = OF_EVERY_FILE.stream()
                .filter(kind -> reported.stream().noneMatch(check -> check.kind() == kind))
                .map(kind -> new Check(kind, State.NOT_CHECKED));
        checks = Check.combined(Stream.concat(reported.stream(), missing).toList());
    }

    public State state() {
        return checks.stream().map(Check::state).max(Comparator.naturalOrder()).orElseThrow();
    }

    /** The one state that stands beside the file. */
    public Message title() {
        return switch (state()) {
            case FAILS -> Message.of("check.title.failed");
            case NOT_CHECKED ->
                in(State.HOLDS).isEmpty() ? Message.of("check.title.none") : Message.of("check.title.partly");
            case HOLDS -> Message.of("check.title.passed");
            case NOT_APPLICABLE -> Message.of("check.title.not-applicable");
        };
    }

    /** Those that failed or did not run. A statement takes the place of the others. */
    public List<Check> open() {
        return checks.stream()
                .filter(check -> check.state() == State.FAILS || check.state() == State.NOT_CHECKED)
                .toList();
    }

    /** What passed and what was not checked, on one line; empty if there is neither. */
    public Message withoutFailures() {
        return claims(State.HOLDS, State.NOT_CHECKED);
    }

    /** The checks that are in these states, on one line. */
    public Message claims(State... states) {
        return Message.all(Stream.of(states)
                .filter(state -> !in(state).isEmpty())
                .map(state -> Message.of("check.group")
                        .with("state", called(state))
                        .with("claims", in(state).stream().map(CheckList::brief).toList()))
                .toList());
    }

    private static Message brief(Check check) {
        return check.state() == State.HOLDS || check.detail().isEmpty()
                ? claim(check.kind())
                : Message.of("check.with-detail")
                        .with("claim", claim(check.kind()))
                        .with("detail", check.detail());
    }

    /** Each failed check, with what to do. */
    public List<Message> failures() {
        return in(State.FAILS).stream().map(CheckList::failure).toList();
    }

    private static Message failure(Check check) {
        if (check.state() == State.NOT_CHECKED && check.detail().code().equals("arithmetic.missing")) {
            return Message.of("arithmetic.no-earlier").with("detail", check.detail());
        }
        if (check.state() == State.NOT_CHECKED) {
            return Message.of("audit.not-checked")
                    .with("claim", claim(check.kind()))
                    .with("detail", check.detail());
        }
        if (isOfAudit(check.detail()) || lacksItems(check.detail()) || isOfUnit(check.detail())) {
            return check.detail();
        }
        return switch (check.kind()) {
            case OWN_TOTAL -> Message.of("check.own-total.fails").with("detail", check.detail());
            case NO_SUMS_AMONG_ROWS -> Message.of("check.no-sums.fails").with("detail", check.detail());
            case NOTHING_LEFT_BEHIND -> Message.of("check.nothing-left.fails").with("detail", check.detail());
            case DATE_AND_SENDER -> Message.of("check.date-sender.fails").with("detail", check.detail());
            case COLUMNS_CONTINUE -> Message.of("check.columns.fails").with("detail", check.detail());
            case USUAL -> Message.of("check.usual.fails");
            case FORM_ARITHMETIC, YEAR_TO_DATE -> Message.of("arithmetic.fails").with("detail", check.detail());
            case NOTHING_TWICE -> Message.of("check.nothing-twice.fails").with("detail", check.detail());
            case FOLDER_AGREES -> Message.of("check.folder.fails").with("detail", check.detail());
        };
    }

    /** Whether it names what a year to date lacks, in one column or in several. */
    private static boolean lacksItems(Message detail) {
        return hasCode(detail, "arithmetic.lacks-");
    }

    /** The findings of the audit say themselves what to do. */
    private static boolean isOfAudit(Message detail) {
        return hasCode(detail, "audit.");
    }

    private static boolean hasCode(Message detail, String prefix) {
        return detail.code().startsWith(prefix)
                || detail.values().values().stream()
                        .anyMatch(value -> value instanceof List<?> parts
                                && parts.stream()
                                        .anyMatch(part -> part instanceof Message text && hasCode(text, prefix)));
    }

    /** The failures, and the checks that could not run, as notes that make the file amber, without those that its other notes or its question state. */
    public List<Message> reasons() {
        return checks.stream()
                .filter(check -> check.state() == State.FAILS || wasPrevented(check))
                .filter(check -> !STATED_ELSEWHERE.contains(check.kind()))
                .filter(check -> !check.detail().code().startsWith("unusual."))
                .map(check -> Message.of("unusual.check").with("failure", failure(check)))
                .toList();
    }

    /** Whether a check of the file's own figures applies and did not run. If a person or the contract has changed rows, that is known. */
    private static boolean wasPrevented(Check check) {
        return check.state() == State.NOT_CHECKED
                && (OF_EVERY_FILE.contains(check.kind())
                        || Set.of(
                                        "arithmetic.incomplete",
                                        "arithmetic.missing",
                                        "arithmetic.undated",
                                        "arithmetic.too-many-items")
                                .contains(check.detail().code()))
                && !check.detail().isEmpty()
                && !Set.of("check.own-total.changed", "check.sample")
                        .contains(check.detail().code());
    }

    /** Whether a note is one of the {@link #reasons()}. */
    public static boolean isReason(Message note) {
        return note.code().equals("unusual.check");
    }

    /** Whether a note is the reason of a form's check that failed or could not run. */
    public static boolean isReasonOfForm(Message note) {
        return wrongCells(note).isPresent()
                || (isReason(note)
                        && note.values().get("failure") instanceof Message failure
                        && (lacksItems(failure)
                                || (failure.values().get("detail") instanceof Message detail
                                        && detail.code().startsWith("arithmetic."))));
    }

    /** The wrong cells that a note names, if it is the reason of a form's failed check. */
    public static Optional<Message> wrongCells(Message note) {
        return isReason(note)
                        && note.values().get("failure") instanceof Message failure
                        && failure.code().equals("arithmetic.fails")
                        && failure.values().get("detail") instanceof Message cells
                ? Optional.of(cells)
                : Optional.empty();
    }

    private List<Check> in(State state) {
        return checks.stream().filter(check -> check.state() == state).toList();
    }

    /** What is true if a check of this kind holds. */
    public static Message claim(Kind kind) {
        return switch (kind) {
            case OWN_TOTAL -> Message.of("check.own-total");
            case NO_SUMS_AMONG_ROWS -> Message.of("check.no-sums");
            case NOTHING_LEFT_BEHIND -> Message.of("check.nothing-left");
            case DATE_AND_SENDER -> Message.of("check.date-sender");
            case COLUMNS_CONTINUE -> Message.of("check.columns");
            case USUAL -> Message.of("check.usual");
            case FORM_ARITHMETIC -> Message.of("arithmetic.holds");
            case YEAR_TO_DATE -> Message.of("arithmetic.year-holds");
            case NOTHING_TWICE -> Message.of("check.nothing-twice");
            case FOLDER_AGREES -> Message.of("check.folder");
        };
    }

    /** A state for people. */
    public static Message called(State state) {
        return switch (state) {
            case HOLDS -> Message.of("check.state.passed");
            case FAILS -> Message.of("check.state.failed");
            case NOT_CHECKED -> Message.of("check.state.not-checked");
            case NOT_APPLICABLE -> Message.of("check.state.not-applicable");
        };
    }

    /** A kind or a state for programs, such as {@code own-total}. */
    public static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** As the command line prints them. */
    public ArrayNode json() {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        checks.forEach(check -> json.addObject()
                .put("kind", word(check.kind()))
                .put("state", word(check.state()))
                .put("detail", check.detail().ifAny().map(Message::english).orElse(null)));
        return json;
    }

    /** The check of a title also fails for its unit. */
    private static boolean isOfUnit(Message detail) {
        return hasCode(detail, "look.unconverted");
    }
}
