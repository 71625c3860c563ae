package io.landfall.cli.start;

import io.landfall.cli.context.CommandContext;
import io.landfall.cli.job.AnswerOptions;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.text.SecretCode;
import io.landfall.deployer.control.CommandClient;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints a link to the web page. Its code is made here and goes nowhere else: the bot gets only the hash. */
@Command(
        name = "login",
        description = {
            "Prints a link with which one chooses a password for the web page. It works once, within a day.",
            "Without a name, the link makes a new admin. Admins invite others on the page People."
        })
public final class LoginCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final CommandContext context;

    @Parameters(arity = "0..*", paramLabel = "name", description = "The name of someone who is locked out.")
    private List<String> name = new ArrayList<>();

    public LoginCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Installation installation = context.installation();
        for (String process : List.of("kafka", "bot")) {
            if (!installation.isRunning(process)) {
                throw Refusal.broken(process + " does not run; ./landfall up starts what is missing");
            }
        }
        SecretCode code = SecretCode.random();
        CommandResult result = ask(
                installation.connections().kafka(),
                code,
                name.isEmpty()
                        ? new Request(Verb.LOGIN, Map.of())
                        : Verb.LOGIN.with(Argument.PERSON, String.join(" ", name)));
        if (result.outcome() != Outcome.DONE) {
            throw Refusal.wrongInput(Terminal.plain(result.message()));
        }
        context.terminal()
                .say((name.isEmpty() ? "This link makes an admin." : "This link sets a new password.")
                        + " It works once, within a day:");
        context.terminal().say(link(result, code));
        return 0;
    }

    /** Asks the bot to accept a code. */
    static CommandResult ask(String kafka, SecretCode code, Request request) throws InterruptedException {
        Request whole = request.with(Argument.CODE_HASH, code.sha256())
                .with(Argument.UNTIL, Instant.now().plus(Duration.ofDays(1)).getEpochSecond());
        try (CommandClient client = CommandClient.open(kafka)) {
            return client.ask(
                            AnswerOptions.command("cli-" + UUID.randomUUID(), Verb.LOGIN.word(), whole.arguments()),
                            TIMEOUT,
                            waited -> {})
                    .orElseThrow(() -> Refusal.broken(
                            "the bot does not answer; look at ./landfall status, then run ./landfall login"));
        }
    }

    static String link(CommandResult result, SecretCode code) {
        return Terminal.plain(String.valueOf(result.coded().values().get("start"))) + code.text();
    }
}
