package io.landfall.bot.page.form;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.Person;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.layout.FileRef;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/** What the pages of forms find by their address. */
record FormRoutes(Datasets datasets, FormStore store) {
    static final String FORMS = "/datasets/{dataset}/forms";
    static final String FORM = FORMS + "/{form}";
    static final String MARKS = "/datasets/{dataset}/marks";

    DatasetContract contract(Context context) {
        return datasets.contract(context.pathParam("dataset")).orElseThrow(NotFoundResponse::new);
    }

    Optional<FormVersion> inForce(Context context) throws IOException {
        return store.inForce(contract(context).dataset(), name(context));
    }

    /** Begins the command that changes the form. */
    Request change(Context context) {
        return change(context, name(context));
    }

    Request change(Context context, String name) {
        String form = Optional.of(name).filter(Argument.FORM::accepts).orElseThrow(NotFoundResponse::new);
        Request request =
                Verb.FORM.with(Argument.DATASET, contract(context).dataset()).with(Argument.FORM, form);
        Person author = Visitors.of(context);
        return author.seesAll() ? request : request.with(Argument.SEES, String.join(",", author.datasets()));
    }

    /** The form in the address. Without one, an uploaded file's name chooses it, so that a corrected file is the next version. */
    static String name(Context context) {
        return context.pathParamMap()
                .getOrDefault(
                        "form",
                        "own-"
                                + FileRef.idOf("form", String.valueOf(context.queryParam("file")))
                                        .substring(0, 8));
    }

    static String newId() {
        return FileRef.idOf("form", UUID.randomUUID().toString());
    }

    static String newName() {
        return "report-" + newId().substring(0, 8);
    }

    /** Replies with the reason if a handler refuses its input. */
    static Handler refusing(Handler handler) {
        return context -> {
            try {
                handler.handle(context);
            } catch (FormRefusedException e) {
                context.status(HttpStatus.CONFLICT).result(Pages.texts(context).said(e.coded()));
            }
        };
    }
}
