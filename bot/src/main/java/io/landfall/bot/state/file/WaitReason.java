package io.landfall.bot.state.file;

import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.message.Message;

/** What a file in the inbox waits for. Its event has only a message, which is interpreted here and nowhere else. */
public enum WaitReason {
    /** A proposed contract must be accepted. */
    PROPOSAL,
    /** The contract does not include its name. */
    NAME,
    /** Its companion or its data file. */
    OTHER_FILE,
    FOLDER,
    /** No contract can be proposed for it. */
    OTHER_PLACE,
    /** No table was found in it. */
    TABLE,
    /** Marks have given it a proposal, under which it is listed from now on. */
    NOTHING,
    FEWER_PROPOSALS,
    SPACE,
    OTHER;

    static WaitReason of(Message reason) {
        return switch (reason.code()) {
            case "wait.contract" -> PROPOSAL;
            case "wait.name" -> NAME;
            case "wait.companions", "wait.data-file" -> OTHER_FILE;
            case "wait.folder", "wait.named-folder", "wait.same-columns", "deletion.wait" -> FOLDER;
            case "wait.too-long-to-propose", "wait.other-place" -> OTHER_PLACE;
            case "wait.table" -> TABLE;
            case "marked.proposed" -> NOTHING;
            case "wait.many-proposals" -> FEWER_PROPOSALS;
            case "wait.space", "wait.disk" -> SPACE;
            default -> withoutCode(reason.english());
        };
    }

    /** Events of earlier releases have only an English text. */
    private static WaitReason withoutCode(String text) {
        if (FileArrived.isForProposal(text)) {
            return PROPOSAL;
        }
        return text.startsWith("a name that matches ") ? NAME : OTHER;
    }
}
