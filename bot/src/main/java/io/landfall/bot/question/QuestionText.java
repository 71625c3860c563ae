package io.landfall.bot.question;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.file.ShownQuestion;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.bot.text.Wording;
import io.landfall.contract.answer.Preview;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The message of a question, for the screen of a phone: what each answer does, and a short button for it.
 *
 * @param totals empty until the contract is read
 */
record QuestionText(ShownQuestion asked, Optional<QuestionTotals> totals, Texts texts) {
    /** More do not fit on a phone. */
    private static final int MAX_COLUMNS = 3;

    /** What fits on a button that has a row for itself, on a screen of 390 px. */
    private static final int MAX_LABEL_LENGTH = 32;

    Content.Text content(String dataset) {
        HtmlText text = heading(dataset);
        text.line().sentence(sentence()).line();
        writeHeadline(text);
        List<List<String>> previews = previews();
        List<List<Button>> buttons = new ArrayList<>();
        for (int place = 0; place < choices().size(); place++) {
            writeAnswer(text, place);
            writePreview(text, previews, place);
            buttons.addAll(buttons(place));
        }
        if (IntStream.range(0, choices().size()).anyMatch(asked::canLast)) {
            text.line().say("question.lasting.means").line();
        }
        if (!asked.isDoubt() && !isAboutLines() && !isUnusual() && asked.first().hasSheet()) {
            text.line().say("sheet.offer.chat").line();
        }
        return new Content.Text(text.markup(), buttons, false);
    }

    private List<Question.Choice> choices() {
        return asked.question().choices();
    }

    private boolean isAboutLines() {
        return LineChanges.hasId(asked.question().id());
    }

    private boolean isUnusual() {
        return asked.question().kind() == Question.Kind.UNUSUAL;
    }

    private HtmlText heading(String dataset) {
        HtmlText text = new HtmlText(texts)
                .text(asked.isAmber() ? "⚠️ " : "❓ ")
                .bold(asked.isAmber() ? texts.get("version.amber") : texts.get("questions.waiting", asked.count()))
                .line()
                .dataset(dataset)
                .line();
        asked.files().forEach(file -> text.name(file.name()).line());
        if (asked.count() > asked.files().size()) {
            text.say("more", asked.count() - asked.files().size()).line();
        }
        return text;
    }

    /** The question only names a closed period if an answer shows the same effect. That of a file with further periods differs. */
    private Message sentence() {
        return Wording.changed(
                asked.question().text(),
                part -> part.values().get("moves") instanceof Message move
                                && move.code().equals("closing.move")
                                && isInAnAnswer(move.values().get("effect"))
                        ? part.with("moves", move.values().get("period"))
                        : part);
    }

    private boolean isInAnAnswer(@Nullable Object effect) {
        return asked.first().doubt().stream()
                .flatMap(doubt -> doubt.options().stream())
                .anyMatch(option -> option.inWords().equals(effect));
    }

    /** Lines that a file has more than once are added together, and a preview has only the first. */
    private boolean hasEachLineOnce() {
        if (!(asked.question().text().values().get("differences") instanceof Message differences)) {
            return false;
        }
        List<?> each = differences.values().get("messages") instanceof List<?> parts ? parts : List.of(differences);
        return each.stream()
                .allMatch(part -> part instanceof Message one && !one.code().equals("lines.twice"));
    }

    private void writeHeadline(HtmlText text) {
        totals.filter(any -> isAboutLines() && asked.count() == 1 && hasEachLineOnce())
                .flatMap(known -> choices().stream()
                        .flatMap(choice -> known.headlineIn(choice).stream())
                        .findFirst())
                .ifPresent(figure -> text.line()
                        .say("question.headline", figure.title(), texts.number(figure.value()))
                        .line());
    }

    private void writeAnswer(HtmlText text, int place) {
        Optional<Doubt.Option> option =
                asked.first().doubt().map(doubt -> doubt.options().get(place));
        text.line().bold(number(place));
        if (option.isPresent()) {
            Effect effect = option.get().effect();
            Effect brief = totals.map(known -> known.brief(effect)).orElse(effect);
            text.note(asked.answer(place))
                    .text(": ")
                    .note(new Doubt.Option(option.get().answer(), brief).inWords());
        } else if (keepsLines(place)) {
            text.say("question.lines.keep.means");
        } else {
            text.note(choices().get(place).label());
        }
        if (asked.isDoubt() && asked.isRecommended(place)) {
            text.text(" · ").bold(texts.get("version.recommended"));
        }
        text.line();
        option.filter(chosen -> asked.isAcceptance() && chosen.answer() != Doubt.Answer.KEEP)
                .flatMap(chosen -> totals.flatMap(known -> known.after(chosen.effect())))
                .ifPresent(total -> text.say(
                                "question.total",
                                texts.days(total.days()),
                                texts.number(total.now()),
                                texts.number(total.then()))
                        .line());
    }

    private boolean keepsLines(int place) {
        return isAboutLines() && choices().get(place).value().equals("keep");
    }

    /** The first rows of each answer; none if they would not help to choose. */
    private List<List<String>> previews() {
        List<List<String>> all = choices().stream()
                .map(choice -> Preview.lines(asked.question(), choice, MAX_COLUMNS))
                .toList();
        List<List<String>> given =
                all.stream().filter(lines -> !lines.isEmpty()).toList();
        boolean areSame = given.size() > 1 && given.stream().distinct().count() == 1;
        boolean isOnlyClosed = asked.first()
                .doubt()
                .filter(doubt -> doubt.topic() == Doubt.Topic.CLOSED)
                .isPresent();
        return areSame || isOnlyClosed || isAboutLines() ? List.of() : all;
    }

    private static void writePreview(HtmlText text, List<List<String>> previews, int place) {
        if (previews.isEmpty() || previews.get(place).isEmpty()) {
            return;
        }
        int first = previews.indexOf(previews.get(place));
        if (first < place) {
            text.say("question.same-rows", first + 1).line();
        } else {
            text.aligned(previews.get(place)).line();
        }
    }

    /** Two buttons share a row only if neither is cut off. */
    private List<List<Button>> buttons(int place) {
        String action = AnswerButton.WORD + ":" + asked.file().key() + ":";
        Button once = new Button(label(place), action + asked.action(place, false));
        if (!asked.canLast(place)) {
            return List.of(List.of(once));
        }
        Button lasting = new Button(number(place) + texts.get("question.lasting"), action + asked.action(place, true));
        return once.label().length() <= MAX_LABEL_LENGTH / 2
                ? List.of(List.of(once, lasting))
                : List.of(List.of(once), List.of(lasting));
    }

    /** An answer without a short form is named by its number, since a part of its words may mislead. */
    private String label(int place) {
        String label = number(place) + shortForm(place);
        return label.length() <= MAX_LABEL_LENGTH
                ? UntrustedText.line(label, MAX_LABEL_LENGTH)
                : texts.get("question.numbered", place + 1);
    }

    private String shortForm(int place) {
        String value = choices().get(place).value();
        if (value.equals(Question.REFUSE)) {
            return texts.said(Doubt.Answer.REFUSE.label());
        }
        if (isAboutLines()) {
            return texts.get("question.lines."
                    + LineChanges.Way.of(value)
                            .map(way -> way.name().toLowerCase(Locale.ROOT))
                            .orElse("keep"));
        }
        return isUnusual() && value.equals(Unusual.FINE)
                ? texts.get("unusual.as-typed")
                : texts.said(asked.answer(place));
    }

    private static String number(int place) {
        return (place + 1) + ". ";
    }
}
