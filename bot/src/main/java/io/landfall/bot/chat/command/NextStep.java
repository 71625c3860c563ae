package io.landfall.bot.chat.command;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.text.UntrustedText;
import java.util.List;

/** Buttons that lead from a message to the day's work. */
public final class NextStep {
    /** Word of the buttons that show a proposal. */
    public static final String PROPOSAL = "proposal";

    /** Word of the buttons that stand for a typed command. */
    static final String RUN = "run";

    private static final int MAX_DATASETS = 40;
    private static final int MAX_LABEL_LENGTH = 40;

    private NextStep() {}

    /** Opens the latest totals of a dataset in a new message. */
    public static Button totals(String dataset, Texts texts) {
        return PeriodLink.of(PeriodLink.Step.OPEN, dataset, PeriodLink.LATEST).button(texts.get("day.totals"));
    }

    /** Shows the proposal that a file waits for in a new message. */
    public static Button proposal(FileRef file, String label) {
        return new Button(label, PROPOSAL + ":" + file.key());
    }

    /** A row for each dataset, with its title. */
    public static List<List<Button>> choice(List<Dataset> datasets, PeriodLink.Step step, String period) {
        return datasets.stream()
                .limit(MAX_DATASETS)
                .map(each -> List.of(PeriodLink.of(step, each.dataset(), period)
                        .button(label(each.title().isBlank() ? each.dataset() : each.title()))))
                .toList();
    }

    /** External text, short enough for a phone. */
    public static String label(String title) {
        return UntrustedText.line(title, MAX_LABEL_LENGTH);
    }

    /** Does the same as typing a command, which is given without its slash. */
    public static Button command(String typed, String label) {
        return new Button(label, RUN + ":" + typed);
    }

    /** A message about a file that needs nothing more. It leads to the other files, and to the totals. */
    public static Content.Text toFiles(String html, Texts texts) {
        return leading(html, files(texts));
    }

    public static List<Button> files(Texts texts) {
        return List.of(command("files", texts.get("day.files")), command("totals", texts.get("day.totals")));
    }

    /** A message about missing files. */
    public static Content.Text toLate(String html, Texts texts) {
        return leading(
                html, List.of(command("late", texts.get("day.late")), command("totals", texts.get("day.totals"))));
    }

    /** A message about the system. */
    public static Content.Text toStatus(String html, Texts texts) {
        return leading(html, List.of(command("status", texts.get("day.status"))));
    }

    /** A message about something that only the page can do. */
    public static Content.Text toPage(String html, Texts texts) {
        return leading(html, List.of(command("web", texts.get("day.web"))));
    }

    private static Content.Text leading(String html, List<Button> row) {
        return new Content.Text(html, List.of(row), false);
    }

    /** The four commands that everyone needs. */
    public static List<List<Button>> day(Texts texts) {
        return List.of(
                List.of(command("totals", texts.get("day.totals")), command("late", texts.get("day.late"))),
                List.of(command("report", texts.get("day.reports")), command("questions", texts.get("day.questions"))));
    }
}
