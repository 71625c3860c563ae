package io.landfall.bot.chat.file;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileGroup;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.ShownState;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.ledger.RowCounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Gatherers;

/** {@code /files}: the last files, ten a page, with a button for each file's details, and buttons that turn the page in place. */
public final class FilesCommand implements BotCommand, ButtonAction {
    private static final int PAGE = 10;
    private static final int NUMBERS_IN_A_ROW = 5;

    private final FileStates files;
    private final Datasets datasets;
    private final OutgoingMessages messages;

    public FilesCommand(FileStates files, Datasets datasets, OutgoingMessages messages) {
        this.files = files;
        this.datasets = datasets;
        this.messages = messages;
    }

    @Override
    public String word() {
        return "files";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        return page(transaction, asked.person(), 0, asked.texts());
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        if (!press.argument().matches("\\d{1,6}")) {
            return press.texts().get("old-button");
        }
        int from = Integer.parseInt(press.argument());
        messages.put(
                transaction,
                press.messageKey(),
                press.chatId(),
                page(transaction, press.person(), from, press.texts()));
        return "";
    }

    private Content.Text page(Transaction transaction, Person person, int from, Texts texts) {
        List<String> datasets = person.role() == Role.ADMIN ? List.of() : person.datasets();
        int count = files.count(transaction, datasets);
        if (count == 0) {
            return Content.Text.of(texts.get("files.none"));
        }
        List<FileState> page = files.newest(transaction, FileGroup.ALL, datasets, from, PAGE);
        HtmlText text = new HtmlText(texts).bold(texts.get("files"));
        if (count > PAGE) {
            text.text(" ").say("files.range", from + 1, from + page.size(), count);
        }
        text.line();
        List<Button> numbers = new ArrayList<>();
        for (FileState state : page) {
            String number = Integer.toString(from + numbers.size() + 1);
            write(text.line().text(number + ". "), state, files.isLaterVersion(transaction, state), texts);
            numbers.add(
                    new Button(number, DetailsButton.WORD + ":" + state.file().key()));
        }
        List<List<Button>> buttons = new ArrayList<>(proposals(page, texts));
        numbers.stream().gather(Gatherers.windowFixed(NUMBERS_IN_A_ROW)).forEach(buttons::add);
        buttons.addAll(count > PAGE ? buttons(from, count, texts) : NextStep.day(texts));
        return new Content.Text(text.line().say("files.press").markup(), buttons, false);
    }

    /** A button for each new dataset that files wait for. Its label has the name of one of them. */
    private static List<List<Button>> proposals(List<FileState> page, Texts texts) {
        Map<String, List<Button>> byDataset = new LinkedHashMap<>();
        page.stream().filter(FileState::waitsForProposal).map(FileState::file).forEach(file -> {
            String label = NextStep.label(texts.get("draft.unnamed") + ": " + file.name());
            byDataset.putIfAbsent(file.dataset(), List.of(NextStep.proposal(file, label)));
        });
        return List.copyOf(byDataset.values());
    }

    private void write(HtmlText text, FileState state, boolean isLaterVersion, Texts texts) {
        text.text(FileText.mark(state) + " ").name(state.file().name());
        if (isLaterVersion) {
            text.text(" · ").say("file.version", state.file().generation());
        }
        text.line()
                .text("     ")
                .dataset(
                        state.hasNoDataset()
                                ? texts.get("no-dataset")
                                : FileText.title(
                                        state, datasets.title(state.file().dataset()), texts))
                .text(" · ");
        if (state.is(FileStatus.COUNTS, FileStatus.AMBER)) {
            writeRows(text, state.rows().orElse(RowCounts.NONE));
        } else if (state.is(FileStatus.COPY)) {
            text.say("files.duplicate");
        } else if (state.is(FileStatus.CORRECTION)) {
            text.say("files.corrected");
        } else if (state.returned().isPresent()) {
            text.say("return.state");
        } else if (state.next() > 0) {
            text.say("files.went-on", state.next());
        } else if (state.over()) {
            text.say("state." + ShownState.of(state).word());
        } else if (state.waitsFor().isPresent()) {
            text.say("files.waits");
        } else {
            text.text(texts.get(state.current().doing()).toLowerCase(Locale.ROOT));
        }
        text.line();
    }

    private static void writeRows(HtmlText text, RowCounts rows) {
        String key = rows.read() == 0 ? "files.no-rows" : rows.stored() == 0 ? "files.empty" : "files.stored";
        text.say(key, rows.stored(), rows.read());
        if (rows.quarantined() > 0) {
            text.text(", ").say("file.rejected", rows.quarantined());
        }
    }

    private List<List<Button>> buttons(int from, int count, Texts texts) {
        List<Button> row = new ArrayList<>();
        if (from > 0) {
            row.add(new Button(texts.get("files.newer"), word() + ":" + Math.max(0, from - PAGE)));
        }
        if (from + PAGE < count) {
            row.add(new Button(texts.get("files.older"), word() + ":" + (from + PAGE)));
        }
        return row.isEmpty() ? List.of() : List.of(row);
    }
}
