package io.landfall.bot.state.person;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.internal.history.Doubt;

/** The least role for a command. Senders use the same verbs for other things, but only an admin reopens or alters a closed period. */
public final class NeededRole {
    private NeededRole() {}

    /** The arguments need not be valid. */
    public static Role of(Request request) {
        Verb verb = request.verb();
        boolean isOwners = (verb == Verb.REOPEN && request.arguments().containsKey(Argument.PERIOD.key()))
                || (verb == Verb.ACCEPT && request.arguments().containsKey(Argument.CHANGE.key()))
                || (verb == Verb.ANSWER
                        && Doubt.isAcceptance(request.arguments().getOrDefault(Argument.QUESTION.key(), "")));
        return isOwners ? Role.ADMIN : verb.role();
    }
}
