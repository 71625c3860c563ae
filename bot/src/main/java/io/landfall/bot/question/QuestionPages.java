package io.landfall.bot.question;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.ShownQuestion;
import io.landfall.contract.command.Request;
import io.landfall.contract.internal.recording.TypedParameters;
import io.landfall.contract.layout.FileRef;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The page of the open questions, and the route that takes an answer from any page. */
public final class QuestionPages implements WebFeature {
    /** Begins the name of a parameter's field. */
    public static final String FIELD = "parameter:";

    private static final int MAX_QUESTIONS = 50;

    private final Database database;
    private final FileStates files;
    private final OpenQuestions questions;
    private final Datasets datasets;
    private final WebCommands commands;

    public QuestionPages(
            Database database, FileStates files, OpenQuestions questions, Datasets datasets, WebCommands commands) {
        this.database = database;
        this.files = files;
        this.questions = questions;
        this.datasets = datasets;
        this.commands = commands;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/questions", this::openQuestions);
        routes.post("/files/{key}/answer/{action}", this::answer);
        routes.post("/files/{key}/parameters", this::typeParameters);
    }

    private void openQuestions(Context context) {
        List<ShownQuestion> open = database.inTransaction(
                transaction -> questions.oldest(transaction, Visitors.of(context), MAX_QUESTIONS));
        Pages.show(context, "questions", Map.of("questions", open, "datasets", datasets));
    }

    private FileState file(Context context) {
        String key = context.pathParam("key");
        return database.inTransaction(transaction -> files.find(transaction, key))
                .orElseThrow(() -> new NotFoundResponse(key));
    }

    /** The fields have the names of the parameters after a prefix. Empty ones stay missing. */
    private void typeParameters(Context context) throws IOException, InterruptedException {
        FileRef file = file(context).file();
        Map<String, String> values = new TreeMap<>();
        context.formParamMap().forEach((field, texts) -> {
            if (field.startsWith(FIELD) && !texts.get(0).isBlank()) {
                values.put(field.substring(FIELD.length()), texts.get(0));
            }
        });
        if (values.isEmpty()) {
            context.status(HttpStatus.BAD_REQUEST).result(Pages.texts(context).get("parameters.empty"));
        } else {
            commands.answer(context, TypedParameters.request(file.dataset(), file.fileId(), values));
        }
    }

    private void answer(Context context) throws IOException, InterruptedException {
        FileState state = file(context);
        String action = context.pathParam("action");
        Optional<Request> request = AnswerButton.request(state, action);
        if (request.isPresent()) {
            commands.answer(context, request.get());
        } else if (action.contains(".")) { // of a doubt
            context.status(HttpStatus.CONFLICT).result(Pages.texts(context).get("version.outdated"));
        } else {
            throw new NotFoundResponse(action);
        }
    }
}
