package io.landfall.bot;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.Commands;
import io.landfall.bot.chat.command.HelpCommand;
import io.landfall.bot.chat.command.StartCommand;
import io.landfall.bot.chat.file.ConfirmAllButton;
import io.landfall.bot.chat.file.DetailsButton;
import io.landfall.bot.chat.file.FileCommandButton;
import io.landfall.bot.chat.file.FileReportButton;
import io.landfall.bot.chat.file.FilesCommand;
import io.landfall.bot.chat.file.LeaveOutButton;
import io.landfall.bot.chat.incoming.IncomingHandler;
import io.landfall.bot.chat.people.InviteCommand;
import io.landfall.bot.chat.people.PeopleCommand;
import io.landfall.bot.chat.people.PersonButton;
import io.landfall.bot.chat.period.PeriodButtons;
import io.landfall.bot.chat.period.TotalsCommand;
import io.landfall.bot.chat.proposal.OpenProposalButton;
import io.landfall.bot.chat.proposal.ProposalButtons;
import io.landfall.bot.chat.proposal.TypedTitles;
import io.landfall.bot.chat.subscription.LanguageCommand;
import io.landfall.bot.chat.subscription.MessagesCommand;
import io.landfall.bot.control.AcceptButton;
import io.landfall.bot.control.VerbCommand;
import io.landfall.bot.notice.deployment.BotDeploymentsCommand;
import io.landfall.bot.notice.deployment.Deployments;
import io.landfall.bot.notice.mount.Mounts;
import io.landfall.bot.notice.service.Services;
import io.landfall.bot.question.AnswerButton;
import io.landfall.bot.question.QuestionsCommand;
import io.landfall.bot.report.DraftButton;
import io.landfall.bot.report.ReportCommand;
import io.landfall.bot.status.BotStatusCommand;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The list of the chat's commands and buttons. */
final class ChatFeatures {
    private final BotParts parts;
    private final List<BotCommand> offered;
    private final List<BotCommand> commands;

    ChatFeatures(BotParts parts) {
        this.parts = parts;
        List<BotCommand> daily = dailyCommands();
        List<BotCommand> others = otherCommands();
        this.offered = Stream.concat(daily.stream(), Stream.of(new HelpCommand(daily, others)))
                .toList();
        this.commands = Stream.concat(offered.stream(), others.stream()).toList();
    }

    /** Passes each text, file and pressed button to its feature. */
    IncomingHandler handler() {
        Commands typed = new Commands(
                commands,
                buttons(),
                parts.sentFiles,
                parts.datasets,
                parts.messages,
                parts.records,
                () -> parts.userName);
        return new TypedTitles(typed, parts.proposals, parts.messages, parts.clock);
    }

    /** Commands with what they do, for the menu of people with a role. */
    Map<String, String> menu(Role role, Texts texts) {
        Map<String, String> menu = new LinkedHashMap<>();
        offered.stream()
                .filter(command -> command.role().compareTo(role) <= 0)
                .forEach(command -> menu.put(command.word(), command.purpose(texts)));
        return menu;
    }

    /** What the menu and {@code /help} offer. */
    private List<BotCommand> dailyCommands() {
        return List.of(
                new TotalsCommand(parts.datasets, parts.periodMessages, parts.clock),
                parts.owed,
                new ReportCommand(parts.datasets, parts.messages, parts.pending, parts.clock),
                new QuestionsCommand(parts.files, parts.questions, parts.messages),
                new FilesCommand(parts.files, parts.datasets, parts.messages),
                parts.accounts.chatCommand(parts.settings.here()),
                new InviteCommand(parts.persons, parts.datasets, parts.records, () -> parts.userName),
                new PeopleCommand(parts.persons, parts.datasets),
                new MessagesCommand(parts.datasets, parts.chats, parts.messages),
                new LanguageCommand(parts.messages));
    }

    private List<BotCommand> otherCommands() {
        List<BotCommand> others = new ArrayList<>();
        others.add(new StartCommand(parts.datasets, parts.chats));
        others.add(new BotStatusCommand(
                parts.owed,
                parts.datasets,
                parts.files,
                new Mounts(),
                new Services(),
                parts.paused,
                parts.lastSeen,
                parts.clock));
        others.addAll(VerbCommand.all(parts.datasets, parts.pending));
        others.add(new BotDeploymentsCommand(new Deployments()));
        return others;
    }

    private List<ButtonAction> buttons() {
        List<ButtonAction> buttons = new ArrayList<>(List.of(
                parts.sentFiles,
                parts.rejectsButton,
                parts.heldNotices,
                new PeriodButtons(
                        parts.datasets, parts.periodMessages, parts.heldNotices, parts.pending, parts.messages),
                new DetailsButton(parts.files, parts.datasets, parts.messages),
                new FileReportButton(parts.files, parts.reports, parts.deliveries),
                new DraftButton(parts.datasets, parts.reports, parts.deliveries),
                FileCommandButton.again(parts.files, parts.pending),
                FileCommandButton.include(parts.files, parts.pending),
                FileCommandButton.confirm(parts.files, parts.pending),
                new ConfirmAllButton(parts.files, parts.pending),
                new LeaveOutButton(parts.files, parts.pending, parts.messages),
                new AnswerButton(parts.files, parts.pending),
                new AcceptButton(parts.pending, parts.messages),
                new OpenProposalButton(parts.files, parts.proposals, parts.clock),
                new ProposalButtons(parts.proposals, parts.pending, parts.clock),
                new PersonButton(parts.persons, parts.datasets, parts.records, parts.messages)));
        buttons.addAll(withButtons(commands));
        return buttons;
    }

    private static List<ButtonAction> withButtons(List<BotCommand> commands) {
        return commands.stream()
                .filter(ButtonAction.class::isInstance)
                .map(ButtonAction.class::cast)
                .toList();
    }
}
