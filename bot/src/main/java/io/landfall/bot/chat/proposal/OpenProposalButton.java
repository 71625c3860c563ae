package io.landfall.bot.chat.proposal;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import java.time.Clock;
import java.util.Optional;

/** The button under a file that waits for its dataset to be accepted: shows the proposal in a new message. */
public final class OpenProposalButton implements ButtonAction {

    private final FileStates files;
    private final ProposalCards cards;
    private final Clock clock;

    public OpenProposalButton(FileStates files, ProposalCards cards, Clock clock) {
        this.files = files;
        this.cards = cards;
        this.clock = clock;
    }

    @Override
    public String word() {
        return NextStep.PROPOSAL;
    }

    @Override
    public Role role() {
        return Verb.ACCEPT.role();
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<String> dataset = files.find(transaction, press)
                .filter(FileState::waitsForProposal)
                .map(state -> state.file().dataset());
        if (dataset.isEmpty()) {
            return press.texts().get("draft.old");
        }
        cards.load(
                transaction,
                new ProposalCard(
                        press.key(),
                        press.person().id(),
                        press.chatId(),
                        dataset.get(),
                        "",
                        false,
                        "",
                        ProposalCard.Step.LOADING,
                        clock.instant()));
        return "";
    }
}
