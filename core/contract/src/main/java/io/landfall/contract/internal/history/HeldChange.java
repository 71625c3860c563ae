package io.landfall.contract.internal.history;

import io.landfall.contract.message.Message;
import java.util.List;

/**
 * A change of known versions, or of the contract, that waits because it would alter closed periods. A file that waits has a
 * {@link Doubt} instead.
 *
 * @param number of the change that held it
 * @param subject for a withdrawal the file id of its path, for a contract its SHA-256; otherwise empty
 * @param contract SHA-256 of the contract under which it was held
 * @param versions those that it decides about, as they would be
 * @param before the same as they were
 */
public record HeldChange(
        long number,
        Change.Cause cause,
        String subject,
        String contract,
        List<Version> versions,
        List<Version> before,
        List<Closing.Move> moves) {

    public HeldChange {
        versions = List.copyOf(versions);
        before = List.copyOf(before);
        moves = List.copyOf(moves);
    }

    /** With another effect. It gets another number, so that no one accepts an effect that they have not seen. */
    public HeldChange moving(long change, List<Closing.Move> now) {
        return new HeldChange(change, cause, subject, contract, versions, before, now);
    }

    /** The moves of a contract are those of the rows as they are stored. */
    public Message effectInWords() {
        Message words = Closing.Move.inWords(moves);
        return cause.kind() == Change.Kind.CONTRACT
                ? Message.of("closing.rules.stored").with("moves", words)
                : words;
    }

    /** The change whose undo carries this one out. */
    public Change inverse() {
        Change.Cause undo = new Change.Cause(Change.Kind.UNDO, "", cause.at(), "", Message.NONE, 0);
        return new Change(number, undo, contract, List.of(), before, versions, List.of(), List.of(), Effect.NONE);
    }
}
