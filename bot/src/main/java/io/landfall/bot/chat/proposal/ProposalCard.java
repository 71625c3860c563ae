package io.landfall.bot.chat.proposal;

import java.time.Instant;

/**
 * A message that shows a proposal.
 *
 * @param key names the update that asked for it; its buttons carry it
 * @param userId who changed it last
 * @param title as it was shown or typed; empty until the proposal is read; external text
 * @param isRenamed whether a person typed the title
 * @param basis identifies the settings and the files that were shown; empty until then
 */
record ProposalCard(
        String key,
        long userId,
        long chatId,
        String dataset,
        String title,
        boolean isRenamed,
        String basis,
        Step step,
        Instant changedAt) {

    /** What a card waits for. */
    enum Step {
        /** The proposal and its totals. */
        LOADING,
        /** A button. */
        SHOWN,
        /** The person's next plain text. */
        NAMING
    }

    String messageKey() {
        return "answer:" + key;
    }

    ProposalCard at(Step next, long person, Instant now) {
        return new ProposalCard(key, person, chatId, dataset, title, isRenamed, basis, next, now);
    }

    ProposalCard shownAs(String shown, String shownBasis) {
        return new ProposalCard(key, userId, chatId, dataset, shown, isRenamed, shownBasis, Step.SHOWN, changedAt);
    }
}
