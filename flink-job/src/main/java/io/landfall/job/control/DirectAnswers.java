package io.landfall.job.control;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.job.direct.DirectJob;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Answers the questions of a {@link DirectJob} by the job's own command. */
public final class DirectAnswers {
    private static final String BY = "combine";

    private DirectAnswers() {}

    /** Answers a question for all files that wait with it, and from now on if that is possible. Returns the reason of a refusal. */
    public static Optional<Message> answer(DirectJob job, String dataset, Question question, Question.Choice choice)
            throws IOException, InterruptedException {
        Optional<Message> refusal = answer(job, dataset, question, choice, Choices.canLast(question, choice));
        // Only the history knows whether a question is about another sender's rows. Such an answer can't last.
        return refusal.isPresent() && refusal.get().code().equals("answer.cannot-last")
                ? answer(job, dataset, question, choice, false)
                : refusal;
    }

    private static Optional<Message> answer(
            DirectJob job, String dataset, Question question, Question.Choice choice, boolean lasting)
            throws IOException, InterruptedException {
        Request request = Choices.request(dataset, question, choice).with(Argument.LASTING, lasting);
        Command command = new Command(request.verb().word(), request.arguments(), BY);
        String id = BY + "-" + UUID.randomUUID();
        StageEvent event = new StageEvent(id, id, BY, Instant.now(), 0, command);
        return job
                .command(
                        dataset,
                        (settings, contracts, threads) ->
                                Control.connect(settings, contracts, threads).carryOut(event, command))
                .stream()
                .flatMap(each -> each.data() instanceof CommandResult result && result.outcome() != Outcome.DONE
                        ? Stream.of(result.coded())
                        : Stream.empty())
                .findFirst();
    }
}
