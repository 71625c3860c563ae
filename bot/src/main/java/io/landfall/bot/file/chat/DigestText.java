package io.landfall.bot.file.chat;

import io.landfall.bot.file.DigestFiles;
import io.landfall.bot.outgoing.Button;
import io.landfall.bot.outgoing.Content;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.text.UntrustedText;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The message of many files that came together. */
final class DigestText {
    private static final int LONGEST_LABEL = 40;

    private DigestText() {}

    /**
     * The message as it should look now.
     *
     * @param title what people call a dataset
     * @param reports how many of the files have reports
     */
    static Content.Text of(DigestFiles files, UnaryOperator<String> title, int reports, Texts texts) {
        if (files.all() == 0) {
            return Content.Text.of(texts.get("question.closed"));
        }
        HtmlText text = new HtmlText(texts)
                .text(files.working() > 0 ? "⏳ " : files.attention().isEmpty() ? "✅ " : "⚠️ ")
                .bold(texts.get("digest", files.all()))
                .line()
                .dataset(files.datasets().stream().map(title).collect(Collectors.joining(", ")))
                .line()
                .line();
        write(text, "digest.stored", files.stored());
        write(text, "digest.working", files.working());
        write(text, "digest.asking", files.asking());
        write(text, "digest.failed", files.failed());
        write(text, "digest.skipped", files.all() - files.stored() - files.working() - files.asking() - files.failed());
        text.line().say("digest.rows", files.rowsStored(), files.rowsRejected()).line();
        if (reports > 0) {
            text.say("digest.reports", reports).line();
        }
        if (!files.attention().isEmpty()) {
            text.line().say("digest.look").line();
        }
        List<List<Button>> buttons = files.attention().stream()
                .map(file -> List.of(new Button(
                        UntrustedText.line(
                                FileText.mark(file) + " " + file.file().name(), LONGEST_LABEL),
                        DetailsButton.WORD + ":" + file.file().key())))
                .toList();
        return new Content.Text(text.markup(), buttons, false);
    }

    private static void write(HtmlText text, String key, long files) {
        if (files > 0) {
            text.say(key, files).line();
        }
    }
}
