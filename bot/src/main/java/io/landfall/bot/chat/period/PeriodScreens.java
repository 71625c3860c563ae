package io.landfall.bot.chat.period;

import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.command.PeriodLink.Step;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.page.period.FormHeadline;
import io.landfall.bot.page.period.PeriodStatements;
import io.landfall.bot.page.period.PeriodView;
import io.landfall.bot.state.file.StatementWords;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Verb;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.reading.Statement;
import io.landfall.totals.statement.JoinedStatement;
import io.landfall.totals.statement.ShownStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the message about a period can show. Its buttons turn it from one screen into another. */
record PeriodScreens(ShownPeriod shown, Person person) {
    private static final int MAX_FILES = 5;
    private static final int MAX_STATED_FILES = 8;
    private static final int MAX_SHARES = 20;
    private static final int MAX_FORMS = 20;

    /**
     * The figures, if they are known.
     *
     * @param lag why they may be out of date
     * @param working how many files are on their way
     */
    record Known(Optional<TotalsText> figures, Optional<String> lag, int working) {}

    Content.Text totals(Known known) {
        HtmlText text = shown.heading("📊");
        writeTotal(text, known);
        known.figures().ifPresent(figures -> {
            figures.writeSenders(text.line());
            figures.writeChart(text);
        });
        writeOpenFiles(text.line(), known);
        List<List<Button>> buttons = new ArrayList<>(decisions());
        buttons.add(
                shown.hasRuns()
                        ? List.of(NextStep.command("files", texts().get("files")), button(Step.REPORTS, "day.reports"))
                        : List.of(button(Step.STATEMENT, "statement.title"), button(Step.REPORTS, "day.reports")));
        if (shown.period().isPresent() && person.may(Verb.CLOSE.role(), Optional.empty())) {
            buttons.add(List.of(shown.link(Step.ASK).button(closingLabel())));
        }
        buttons.addAll(shown.navigation());
        return message(text, buttons);
    }

    private void writeTotal(HtmlText text, Known known) {
        known.lag().ifPresent(lag -> text.text("⏳ ").sentence(lag).line());
        if (shown.hasRuns()) {
            text.say("day.runs").line();
        } else if (shown.period().isPresent() && shown.view().files().isEmpty()) {
            text.say("periods.empty").line();
        }
        known.figures().ifPresent(figures -> figures.writeTotal(text));
        Optional<ClosedPeriod> closed =
                shown.period().flatMap(any -> shown.view().closed());
        if (closed.filter(each -> each.rereading().isPresent()).isPresent()) {
            text.text("⚠️ ").say("periods.rereading").line();
        }
        if (closed.filter(each -> each.passed() > 0).isPresent()) {
            text.text("⚠️ ").say("periods.passed").line();
        }
    }

    private void writeOpenFiles(HtmlText text, Known known) {
        PeriodView view = shown.view();
        List<Version> open = shown.period().isPresent() ? view.open() : List.of();
        open.stream()
                .limit(MAX_FILES)
                .forEach(version -> text.text(asks(version) ? "❓ " : "⚠️ ")
                        .name(version.name())
                        .text(": " + trouble(version))
                        .line());
        view.unread().stream()
                .limit(MAX_FILES)
                .forEach(file -> text.text("❓ ")
                        .name(file.name())
                        .text(": " + texts().get("periods.asks") + ", " + texts().get("periods.unknown"))
                        .line());
        int more =
                Math.max(0, open.size() - MAX_FILES) + Math.max(0, view.unread().size() - MAX_FILES);
        if (more > 0) {
            text.say("more", more).line();
        }
        if (known.working() > 0) {
            text.text("⏳ ").say("periods.working", known.working()).line();
        }
        if (!view.held().isEmpty()) {
            text.text("❓ ").say("periods.held").line();
        }
    }

    private static boolean asks(Version version) {
        return version.decision().doubt().isPresent();
    }

    private String trouble(Version version) {
        if (asks(version)) {
            return texts().get("periods.asks");
        }
        return version.stored().rejected() > 0
                ? texts().get("periods.rejected", version.stored().rejected())
                : texts().get("periods.unusual");
    }

    private List<List<Button>> decisions() {
        PeriodView view = shown.view();
        List<Button> row = new ArrayList<>();
        if (!view.unread().isEmpty() || view.open().stream().anyMatch(PeriodScreens::asks)) {
            row.add(NextStep.command("questions", texts().get("day.questions")));
        }
        if (!shown.hasRuns() && !view.open().stream().allMatch(PeriodScreens::asks)) {
            row.add(NextStep.command("files", texts().get("files")));
        }
        if (!view.held().isEmpty()) {
            row.add(button(Step.HELD, "day.held"));
        }
        return row.isEmpty() ? List.of() : List.of(row);
    }

    /** Asks before the period is closed or reopened, and shows the total once more. */
    Content.Text closing(Known known) {
        HtmlText text = shown.heading("❓");
        writeTotal(text, known);
        known.figures().ifPresent(figures -> figures.writeSenders(text.line()));
        writeOpenFiles(text.line(), known);
        Optional<ClosedPeriod> closed = shown.view().closed();
        Button yes;
        if (closed.isPresent()) {
            text.line()
                    .say(
                            "periods.reopen.sure",
                            texts().said(closed.get().period().inWords()));
            yes = shown.link(Step.REOPEN).in(closed.get().period().id()).button(texts().get("day.reopen.yes"));
        } else {
            text.line().say("periods.close.hint");
            yes = button(Step.CLOSE, "day.close.yes");
        }
        return message(text, List.of(List.of(yes, button(Step.TOTALS, "day.back"))));
    }

    /** A month of a closed quarter is reopened with the quarter. */
    private String closingLabel() {
        return shown.view()
                .closed()
                .map(closed -> texts().get(
                                "periods.reopen", texts().said(closed.period().inWords())))
                .orElse("🔒 " + texts().get("periods.close", shown.title()));
    }

    /** That of a form, or of several currencies, only counts rows. The total then stands above it. */
    Content.Text statement(PeriodStatements.Stated stated, Known known) {
        HtmlText text = shown.heading("🧾");
        if (stated.statement()
                .filter(joined -> joined.statement().columns().isEmpty())
                .isPresent()) {
            writeTotal(text, known);
            text.line();
        }
        Optional<FormHeadline> byFile =
                stated.headline().filter(headline -> !headline.shares().isEmpty());
        byFile.ifPresent(headline -> writeShares(text, headline));
        stated.headline()
                .ifPresent(any -> text.say("statement.only-lines").line().line());
        int listed = byFile.map(headline -> headline.shares().size()).orElse(0);
        stated.statement()
                .ifPresentOrElse(joined -> write(text, joined, listed), () -> text.sentence(stated.problem()));
        return message(text, List.of(List.of(button(Step.TOTALS, "day.back"))));
    }

    private void writeShares(HtmlText text, FormHeadline headline) {
        text.bold(texts().get("statement.by-file")).line();
        headline.shares().stream()
                .limit(MAX_SHARES)
                .forEach(share -> text.name(share.file().name())
                        .text(": " + texts().number(share.figure()))
                        .line());
        if (headline.shares().size() > MAX_SHARES) {
            text.say("more", headline.shares().size() - MAX_SHARES)
                    .text(": " + texts().number(headline.sumAfter(MAX_SHARES)))
                    .line();
        }
        text.bold(texts().get("statement.total") + ": " + texts().number(headline.total()))
                .line()
                .line();
    }

    /** The files that count are not named again if all of them are {@code listed} above. */
    private void write(HtmlText text, JoinedStatement joined, int listed) {
        Stream.concat(joined.difference().ifAny().stream(), joined.shown().loss().stream())
                .forEach(warning -> text.text("⚠️ ").sentence(warning).line().line());
        List<String> columns = joined.statement().columns();
        for (ShownStatement.Line line : joined.shown().balance()) {
            text.bold(texts().said(line.label()));
            line.count().ifAny().ifPresent(count -> text.text(" · ").note(count));
            for (int column = 0; column < columns.size(); column++) {
                text.line()
                        .title(columns.get(column))
                        .text(": " + StatementWords.amount(line.amounts().get(column), texts()));
            }
            line.item()
                    .map(item -> joined.partsWith(item.kind()))
                    .filter(parts -> !line.is(Statement.Kind.COUNTED) || parts.size() > listed)
                    .ifPresent(parts -> writeFiles(text, parts));
            text.line().line();
        }
        joined.notes().forEach(note -> text.sentence(note).line());
    }

    private static void writeFiles(HtmlText text, List<JoinedStatement.Part> parts) {
        parts.stream()
                .limit(MAX_STATED_FILES)
                .forEach(part -> text.line().name(part.file().name()));
        if (parts.size() > MAX_STATED_FILES) {
            text.line().say("more", parts.size() - MAX_STATED_FILES);
        }
    }

    Content.Text reports(List<FormVersion> forms) {
        List<List<Button>> buttons = new ArrayList<>();
        buttons.add(List.of(button(Step.REPORT, "day.standard-report")));
        forms.stream()
                .limit(MAX_FORMS)
                .forEach(form -> buttons.add(List.of(
                        shown.link(Step.REPORT).withForm(form.form()).button("📄 " + NextStep.label(form.title())))));
        buttons.addAll(shown.navigation());
        buttons.add(List.of(button(Step.TOTALS, "day.back")));
        return message(shown.heading("📄").say("day.which-report"), buttons);
    }

    private Button button(Step step, String label) {
        return shown.link(step).button(texts().get(label));
    }

    private Texts texts() {
        return shown.texts();
    }

    /** A part that had nothing to show leaves no gap. */
    private static Content.Text message(HtmlText text, List<List<Button>> buttons) {
        return new Content.Text(text.markup().replaceAll("\n{3,}", "\n\n"), buttons, false);
    }
}
