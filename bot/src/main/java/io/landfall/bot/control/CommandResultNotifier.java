package io.landfall.bot.control;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;

/** Brings the answers to commands to the chats that gave them, and remembers which datasets are paused. */
public final class CommandResultNotifier implements EventReaction {
    private final PendingCommands commands;
    private final PausedDatasets paused;

    public CommandResultNotifier(PendingCommands commands, PausedDatasets paused) {
        this.commands = commands;
        this.paused = paused;
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (event.data() instanceof CommandResult result) {
            commands.answer(transaction, result);
            String dataset = result.dataset().orElse("");
            if (result.outcome() == Outcome.DONE && FileRef.isDataset(dataset)) {
                String verb = result.verb().orElse("");
                if (verb.equals(Verb.PAUSE.word())) {
                    paused.pause(transaction, dataset, event.time());
                } else if (verb.equals(Verb.RESUME.word())) {
                    paused.resume(transaction, dataset, event.time());
                }
            }
        }
    }
}
