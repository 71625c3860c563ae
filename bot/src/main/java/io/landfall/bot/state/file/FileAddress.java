package io.landfall.bot.state.file;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.FileRef;

/** How commands and chat messages name a file. */
public final class FileAddress {
    private FileAddress() {}

    /** The job knows the id of a file only after it has taken the file. */
    public static Request request(Verb verb, FileRef file) {
        Request request = verb.with(Argument.DATASET, file.dataset());
        return verb.required().contains(Argument.NAME)
                ? request.with(Argument.NAME, file.name())
                : request.with(Argument.FILE_ID, file.fileId());
    }

    public static String messageKey(FileRef file, long chatId) {
        return "file:" + file.key() + ":" + chatId;
    }
}
