package io.landfall.bot.page.link;

import io.javalin.http.Context;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.state.file.SenderFiles;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.text.SecretCode;

/** A request with a valid link. */
record Visit(Context context, SecretCode code, DatasetContract contract, Sender sender, SenderFiles files) {
    String dataset() {
        return contract.dataset();
    }

    Texts texts() {
        return Pages.texts(context);
    }

    /** The address of the sender's page; a secret. */
    String path() {
        return Pages.OF_SENDERS + code.text();
    }

    /** The sender in the record of commands. */
    String requester() {
        return "link:" + sender.name();
    }

    /** Begins a command about a file. */
    Request request(Verb verb, FileRef file) {
        Request request = verb.with(Argument.DATASET, dataset()).with(Argument.FILE_ID, file.fileId());
        // Another version of that name may be another sender's.
        return verb.arguments().contains(Argument.GENERATION)
                ? request.with(Argument.GENERATION, (long) file.generation())
                : request;
    }
}
