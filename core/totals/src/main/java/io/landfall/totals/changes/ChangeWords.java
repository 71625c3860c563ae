package io.landfall.totals.changes;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import java.util.ArrayList;
import java.util.List;

/** The wording of a change. */
public final class ChangeWords {
    private static final int MAX_SENDERS = 3;

    private ChangeWords() {}

    /** Whose rows and of which months, the effect, and who made it. */
    static Message summary(Change change, List<Version> versions, Senders senders) {
        if (change.held().isPresent() && change.versions().isEmpty()) {
            Message moves = Closing.Move.inWords(change.held().get().moves());
            return by(
                    Message.of("closing.held").with("moves", moves),
                    change.cause().by());
        }
        List<Effect.Slice> slices = change.effect().slices();
        List<String> names = (slices.isEmpty()
                        ? versions.stream().map(Version::sender)
                        : slices.stream().map(Effect.Slice::sender))
                .filter(id -> !id.isEmpty())
                .map(senders::nameOf)
                .distinct()
                .sorted()
                .toList();
        List<Message> about = new ArrayList<>(
                names.size() > MAX_SENDERS
                        ? List.of(Message.of("history.senders").with("count", names.size()))
                        : names.stream().map(Message::text).toList());
        List<String> months = slices.stream()
                .map(Effect.Slice::month)
                .filter(month -> !month.isEmpty())
                .distinct()
                .sorted()
                .toList();
        if (months.size() > 2) {
            about.add(Message.of("history.months")
                    .with("first", months.get(0))
                    .with("last", months.get(months.size() - 1)));
        } else {
            months.forEach(month -> about.add(Message.of("history.month").with("month", month)));
        }
        Message effect = change.effect().inWords();
        return by(
                about.isEmpty()
                        ? effect
                        : Message.of("history.about").with("about", about).with("effect", effect),
                change.cause().by());
    }

    /** The page and the links put their own name before that of the person. */
    public static Message by(Message what, String person) {
        if (person.equals("web")) {
            return Message.of("history.on-page").with("what", what);
        }
        return person.isEmpty()
                ? what
                : Message.of("history.by")
                        .with("what", what)
                        .with("person", person.replaceFirst("^(web|link):(?=\\D)", ""));
    }

    /** What was done, and why. */
    public static Message action(Change.Cause cause) {
        Message action = switch (cause.kind()) {
            case ARRIVAL -> Message.of("history.arrival");
            case ANSWER -> Message.of("history.answer");
            case CORRECTION -> Message.of("history.correction");
            case REPROCESSING -> Message.of("history.reprocessing");
            case WITHDRAWAL -> Message.of("history.withdrawal");
            case RESTORATION -> Message.of("history.restoration");
            case UNDO -> Message.of("history.undo").with("change", cause.undoes());
            case CONTRACT -> Message.of("history.contract");
            case EXPIRY -> Message.of("history.expiry");
            case ERASURE -> Message.of("history.erasure");
            case ADOPTION -> Message.of("history.adoption");
            case RECOVERY -> Message.of("history.recovery");
            case FOLDER -> Message.of("history.folder");
            case REVIEW -> Message.of("history.review");
            case CLOSING -> cause.reason();
        };
        return cause.reason().equals(Message.NONE) || cause.kind() == Change.Kind.CLOSING
                ? action
                : Message.of("history.reason").with("action", action).with("reason", cause.reason());
    }
}
