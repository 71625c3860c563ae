package io.landfall.cli.start;

import io.landfall.cli.context.LocalContext;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.text.SecretCode;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.RunningProcess;
import io.landfall.local.system.BotLog;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** What a start prints about the way to the web page. */
public final class WayIn {
    private WayIn() {}

    /**
     * Warns of plain HTTP and of an unreachable Telegram, and shows how to become the first admin while there is none.
     *
     * @param mayShowLink false if the output is a log
     */
    public static void print(LocalContext context, LandfallSystem system, boolean mayShowLink)
            throws IOException, InterruptedException {
        Terminal terminal = context.terminal();
        LocalSettings settings = system.settings();
        settings.web().warning().ifPresent(warning -> terminal.complain("Warning: " + warning.english()));
        Optional<RunningProcess> bot = system.table().find("bot");
        if (settings.usesTelegram() && bot.isPresent() && new BotLog(bot.get().output()).waitsForTelegram()) {
            terminal.complain("Warning: Telegram does not answer; ./landfall doctor shows why. The bot keeps trying."
                    + " The inbox and the page work, and ./landfall login prints a link to the page.");
        }
        if (!settings.usesLocalChat() && Files.isDirectory(settings.var("chat"))) {
            terminal.say("The local chat is not used. Its old messages stay until you delete " + settings.var("chat"));
        }
        if (settings.web().address().isEmpty() || settings.hasTelegramAdmins()) {
            return;
        }
        if (!mayShowLink) {
            terminal.say("./landfall login prints a link that makes an admin of the web page.");
            return;
        }
        try {
            SecretCode code = SecretCode.random();
            CommandResult result =
                    LoginCommand.ask(settings.bootstrapServers(), code, Verb.LOGIN.with(Argument.FIRST, true));
            if (result.outcome() == Outcome.DONE) {
                terminal.say("");
                terminal.say("This link makes the first admin. It works once, within a day:");
                terminal.say(LoginCommand.link(result, code));
            }
        } catch (Refusal e) { // all else has started
            terminal.complain("No link for the first admin: " + e.getMessage());
        }
    }
}
