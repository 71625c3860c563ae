package io.landfall.bot.chat.incoming;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Refuses users who are not on the allow-list, once a minute at most, and explains how to get access. */
final class RefusedUsers {
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final Clock clock;

    RefusedUsers(Clock clock) {
        this.clock = clock;
    }

    /**
     * The refusal; empty if this person received one a moment ago.
     *
     * @param isAsked whether the admins are asked now
     * @param anonymous whether the message was sent in the name of a group or channel. The id is the same for everyone who
     *     can do that, so the refusal must not ask to put it on the allow-list
     */
    Optional<String> refusal(Transaction transaction, long userId, boolean anonymous, boolean isAsked, Texts texts) {
        Instant now = clock.instant();
        Optional<Instant> refused = transaction
                .first(
                        "select refused_at from refused_user where user_id = ?",
                        row -> Transaction.instant(row, "refused_at"),
                        userId)
                .flatMap(at -> at);
        if (refused.isPresent() && refused.get().plus(PAUSE).isAfter(now)) {
            return Optional.empty();
        }
        if (transaction.update("update refused_user set refused_at = ? where user_id = ?", now, userId) == 0) {
            transaction.update("insert into refused_user (user_id, refused_at) values (?, ?)", userId, now);
        }
        return Optional.of(
                anonymous
                        ? texts.get("other-author.FOR_CHAT")
                        : new HtmlText(texts)
                                .say(isAsked ? "refused.asked" : "refused.alone", Long.toString(userId))
                                .markup());
    }

    void forgetOld(Transaction transaction) {
        transaction.update(
                "delete from refused_user where refused_at < ?", clock.instant().minus(PAUSE));
    }
}
