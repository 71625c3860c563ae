package io.landfall.bot.question;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.file.ShownQuestion;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.answer.Preview;
import io.landfall.contract.reading.Question;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;

/** The message of a question: each answer with its first rows and its buttons. */
final class QuestionText {
    /** More do not fit on a phone. */
    private static final int MAX_COLUMNS = 3;

    private static final int MAX_LABEL_LENGTH = 40;

    private QuestionText() {}

    static Content.Text of(ShownQuestion asked, String dataset, Texts texts) {
        Question question = asked.question();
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
        text.line().sentence(question.text()).line();
        List<List<Button>> buttons = new ArrayList<>();
        String action = AnswerButton.WORD + ":" + asked.file().key() + ":";
        for (int place = 0; place < question.choices().size(); place++) {
            Question.Choice choice = question.choices().get(place);
            String number = (place + 1) + ". ";
            text.line().bold(number).note(choice.label());
            if (asked.isDoubt() && asked.isRecommended(place)) {
                text.text(" · ").bold(texts.get("version.recommended"));
            }
            text.line();
            if (!choice.rows().isEmpty()) {
                text.aligned(Preview.lines(question, choice, MAX_COLUMNS)).line();
            }
            Button once = new Button(
                    UntrustedText.line(number + texts.said(asked.answer(place)), MAX_LABEL_LENGTH),
                    action + asked.action(place, false));
            Button lasting = new Button(number + texts.get("question.lasting"), action + asked.action(place, true));
            buttons.add(asked.canLast(place) ? List.of(once, lasting) : List.of(once));
        }
        if (!asked.isDoubt() && asked.first().hasSheet()) {
            text.line().say("sheet.offer.chat").line();
        }
        return new Content.Text(text.markup(), buttons, false);
    }
}
