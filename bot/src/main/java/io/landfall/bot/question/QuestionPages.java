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
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The page of the open questions, and the route that takes an answer from any page. */
public final class QuestionPages implements WebFeature {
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
    }

    private void openQuestions(Context context) {
        List<ShownQuestion> open = database.inTransaction(
                transaction -> questions.oldest(transaction, Visitors.of(context), MAX_QUESTIONS));
        Pages.show(context, "questions", Map.of("questions", open, "datasets", datasets));
    }

    private void answer(Context context) throws IOException, InterruptedException {
        String key = context.pathParam("key");
        FileState state = database.inTransaction(transaction -> files.find(transaction, key))
                .orElseThrow(() -> new NotFoundResponse(key));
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
