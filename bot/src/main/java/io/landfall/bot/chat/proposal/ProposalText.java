package io.landfall.bot.chat.proposal;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.proposal.ProposalButtons.Choice;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.proposal.Forecast;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.value.AmountHeaders;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;

/**
 * The texts of a card. They fit a phone: the totals of the whole come first, then those of the latest months.
 *
 * @param key that of the card
 * @param title external text
 */
record ProposalText(String key, String title, ProposedContract proposed) {
    private static final int MAX_FILES = 4;
    private static final int MAX_FIGURES = 6;
    private static final int MAX_FIGURES_OF_MONTH = 3;
    private static final int MAX_MONTHS = 6;

    /** For a table with one total, whose months are short. */
    private static final int MAX_SHORT_MONTHS = 12;

    static Content.Text opening(Texts texts) {
        return Content.Text.of(texts.get("draft.opening"));
    }

    static Content.Text gone(Texts texts) {
        return Content.Text.of(texts.get("draft.gone"));
    }

    static Content.Text renamed(Texts texts) {
        return Content.Text.of(texts.get("draft.renamed"));
    }

    static Content.Text askTitle(ProposalCard card, Texts texts) {
        return new Content.Text(
                new HtmlText(texts).say("draft.rename.ask", card.title()).markup(),
                List.of(List.of(Choice.BACK.button(card.key(), texts))),
                false);
    }

    static Content.Text askDiscard(ProposalCard card, Texts texts) {
        return new Content.Text(
                new HtmlText(texts).say("draft.discard.ask", card.title()).markup(),
                List.of(List.of(Choice.SURE.button(card.key(), texts), Choice.BACK.button(card.key(), texts))),
                false);
    }

    Content.Text calculating(Texts texts) {
        return Content.Text.of(heading(texts).say("draft.calculating").markup());
    }

    Content.Text result(Texts texts) {
        HtmlText text = heading(texts);
        Optional<Forecast> forecast = proposed.survey().flatMap(Survey::forecast);
        if (forecast.filter(known -> known.files() > 0).isPresent()) {
            writeForecast(text, forecast.get(), texts);
        } else {
            text.say(forecast.isPresent() ? "draft.too-large" : "draft.no-totals");
            text.line().say("draft.sample", proposed.passing(), proposed.rows()).line();
        }
        proposed.survey().ifPresent(survey -> writeWarnings(text, survey));
        List<List<Button>> buttons = List.of(
                List.of(Choice.ACCEPT.button(key, texts)),
                List.of(Choice.RENAME.button(key, texts), Choice.DISCARD.button(key, texts)));
        return new Content.Text(text.line().say("draft.next").markup(), buttons, false);
    }

    private HtmlText heading(Texts texts) {
        List<String> paths = proposed.paths();
        HtmlText text = new HtmlText(texts).say("draft.title", title).line();
        text.say("draft.files", paths.size()).line();
        paths.stream()
                .limit(MAX_FILES)
                .forEach(path -> text.text("• ").name(name(path)).line());
        if (paths.size() > MAX_FILES) {
            text.say("more", paths.size() - MAX_FILES).line();
        }
        return text.line();
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private void writeForecast(HtmlText text, Forecast forecast, Texts texts) {
        DatasetContract contract = proposed.contract();
        text.say("draft.rows", forecast.allRows(), forecast.rejected()).line();
        List<Forecast.Figure> figures = shown(forecast);
        for (Forecast.Figure figure : figures.stream().limit(MAX_FIGURES).toList()) {
            figure.total().ifPresent(total -> writeFigure(text, contract, figure, total, texts));
        }
        if (figures.size() > MAX_FIGURES) {
            text.say("more", figures.size() - MAX_FIGURES).line();
        }
        if (!figures.isEmpty() && !AmountHeaders.candidates(contract).isEmpty()) {
            text.say("draft.candidates").line();
        }
        if (forecast.rows().keySet().stream().anyMatch(month -> !month.isEmpty())) {
            writeMonths(text.line(), contract, forecast, texts);
        }
    }

    /** A form has a total for each of its cells, so its headline stands for it, as in {@code /totals}. */
    private List<Forecast.Figure> shown(Forecast forecast) {
        TotalRules rules = TotalRules.of(proposed.contract());
        Optional<String> line = rules.form().flatMap(FixedForm::headlineLine).map(FixedForm::key);
        List<Forecast.Figure> headline = forecast.figures().stream()
                .filter(figure -> rules.total().equals(Optional.of(figure.column()))
                        && line.equals(Optional.of(FixedForm.key(figure.unit()))))
                .toList();
        return headline.isEmpty() ? forecast.figures() : headline;
    }

    private void writeMonths(HtmlText text, DatasetContract contract, Forecast forecast, Texts texts) {
        List<Forecast.Figure> figures = shown(forecast);
        List<String> months = forecast.rows().keySet().stream().sorted().toList();
        int hidden = Math.max(0, months.size() - (figures.size() > 1 ? MAX_MONTHS : MAX_SHORT_MONTHS));
        if (hidden > 0) {
            text.say("draft.latest-months").line();
        }
        for (String month : months.subList(hidden, months.size())) {
            String label = month.isEmpty() ? texts.get("proposal.undated") : texts.month(YearMonth.parse(month));
            text.say("draft.month", label, forecast.rows().getOrDefault(month, 0L))
                    .line();
            for (Forecast.Figure figure :
                    figures.stream().limit(MAX_FIGURES_OF_MONTH).toList()) {
                BigDecimal total = figure.months().get(month);
                if (total != null && figures.size() == 1 && !figure.unit().isEmpty()) {
                    // The long name of a form's figure already stands above.
                    text.text("   " + texts.number(total)).line();
                } else if (total != null) {
                    writeFigure(text.text("   "), contract, figure, total, texts);
                }
            }
        }
    }

    private static void writeFigure(
            HtmlText text, DatasetContract contract, Forecast.Figure figure, BigDecimal total, Texts texts) {
        text.label(contract.titleOf(figure.column()) + (figure.unit().isEmpty() ? "" : " (" + figure.unit() + ")"));
        text.text(": " + texts.number(total)).line();
    }

    private static void writeWarnings(HtmlText text, Survey survey) {
        survey.forecast().ifPresent(forecast -> {
            if (forecast.files() > 0 && forecast.files() < survey.paths().size()) {
                text.line()
                        .say("draft.newest", forecast.files(), survey.paths().size())
                        .line();
            }
            writeRemarks(text, "draft.lacking", forecast.lacking());
            writeRemarks(text, "draft.unusual", forecast.amber());
            forecast.amber().stream()
                    .findFirst()
                    .ifPresent(
                            first -> text.text("   • ").sentence(first.text()).line());
        });
        writeRemarks(text, "draft.unfit", survey.unfit());
        survey.warning()
                .ifPresent(warning -> text.line().text("⚠️ ").sentence(warning).line());
    }

    private static void writeRemarks(HtmlText text, String key, List<Survey.Remark> remarks) {
        if (remarks.isEmpty()) {
            return;
        }
        text.line().say(key).text(" ").name(name(remarks.getFirst().name()));
        if (remarks.size() > 1) {
            text.text(" ").say("more", remarks.size() - 1);
        }
        text.line();
    }
}
