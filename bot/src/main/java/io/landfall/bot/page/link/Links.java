package io.landfall.bot.page.link;

import io.landfall.bot.control.OwnCommands;
import io.landfall.bot.control.OwnCommands.Result;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/** {@code link} and {@code unlink}. A sender has at most one link. Commands and the database have only its hash. */
public final class Links implements OwnCommands.Handler {
    private final Datasets datasets;
    private final Clock clock;

    public Links(Datasets datasets, Clock clock) {
        this.datasets = datasets;
        this.clock = clock;
    }

    /** Whose a link is. */
    record Holder(String dataset, String sender) {}

    @Override
    public Result execute(Transaction transaction, Request request) {
        String dataset = request.get(Argument.DATASET);
        String sender = datasets.senders(dataset).nameOf(request.get(Argument.SENT_BY));
        if (request.verb() == Verb.UNLINK) {
            return remove(transaction, dataset, sender)
                    ? Result.done(Message.of("link.revoked").with("sender", sender))
                    : Result.refused(Message.of("link.none").with("sender", sender));
        }
        Senders senders = datasets.senders(dataset);
        if (senders.named(sender).isEmpty()) {
            return Result.refused(senders.unknown(sender));
        }
        String hash = request.get(Argument.CODE_HASH);
        if (holder(transaction, hash).isPresent()) {
            return Result.refused(Message.of("link.in-use"));
        }
        boolean isRenewed = remove(transaction, dataset, sender);
        transaction.update("insert into sender_link values (?, ?, ?, ?)", hash, dataset, sender, clock.instant());
        return Result.done(
                isRenewed
                        ? Message.of("link.renewed").with("sender", sender)
                        : Message.of("link.made").with("sender", sender));
    }

    private static boolean remove(Transaction transaction, String dataset, String sender) {
        return transaction.update("delete from sender_link where dataset = ? and sender = ?", dataset, sender) > 0;
    }

    static Optional<Holder> holder(Transaction transaction, String hash) {
        return transaction.first(
                "select dataset, sender from sender_link where code_sha256 = ?",
                row -> new Holder(row.getString(1), row.getString(2)),
                hash);
    }

    /** When a sender's link was made, if they have one. */
    public static Optional<Instant> madeAt(Transaction transaction, String dataset, String sender) {
        return transaction.first(
                "select made_at from sender_link where dataset = ? and sender = ?",
                row -> Transaction.instant(row, "made_at").orElseThrow(),
                dataset,
                sender);
    }
}
