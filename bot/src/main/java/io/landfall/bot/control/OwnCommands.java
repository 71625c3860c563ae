package io.landfall.bot.control;

import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.event.CommandReplays;
import io.landfall.contract.message.Message;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/** Executes the commands whose recipient is the bot, wherever they were given, and publishes their results. */
public final class OwnCommands implements EventReaction {

    private final Map<Verb, Handler> handlers;
    private final OutgoingEvents events;
    private final Runnable onChange;
    private final Clock clock;

    /** Executes one verb. */
    public interface Handler {
        /** Executes a request whose arguments are valid. */
        Result execute(Transaction transaction, Request request);
    }

    /** What came of a command. */
    public record Result(Outcome outcome, Message message) {
        public static Result done(Message message) {
            return new Result(Outcome.DONE, message);
        }

        public static Result refused(Message reason) {
            return new Result(Outcome.REFUSED, reason);
        }
    }

    /** Calls {@code onChange} after each command. */
    public OwnCommands(Map<Verb, Handler> handlers, OutgoingEvents events, Runnable onChange, Clock clock) {
        this.handlers = Map.copyOf(handlers);
        this.events = events;
        this.onChange = onChange;
        this.clock = clock;
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (!(event.data() instanceof Command command)) {
            return;
        }
        Optional<Verb> verb = Verb.of(command.verb());
        Optional<Handler> handler = verb.map(handlers::get);
        if (handler.isEmpty()) {
            return;
        }
        if (CommandReplays.isExpired(event, clock.instant())) {
            events.publish(transaction, CommandReplays.refusal(event, command, StageEvent.BOT, clock.instant()));
            return;
        }
        Request request = new Request(verb.orElseThrow(), command.arguments());
        Result result = request.problem()
                .map(Result::refused)
                .orElseGet(() -> handler.get().execute(transaction, request));
        events.publish(
                transaction,
                StageEvent.of(
                        event.id() + "-result",
                        event.key(),
                        StageEvent.BOT,
                        clock.instant(),
                        new EventData.CommandResult(
                                event.id(),
                                result.outcome(),
                                result.message(),
                                Optional.of(command.verb()),
                                Optional.empty())));
        transaction.afterCommit(onChange);
    }
}
