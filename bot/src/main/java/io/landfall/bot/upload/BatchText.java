package io.landfall.bot.upload;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The message of a batch: the refused files, the progress of the others, and last the open question.
 *
 * @param queued its files that are not in the inbox yet
 * @param offered the datasets that the person may send to
 * @param offersNew whether the person may begin a dataset
 */
record BatchText(Batch batch, List<SentFile> queued, List<Dataset> offered, boolean offersNew, Texts texts) {
    static final int MAX_REFUSED = 8;
    private static final int MAX_NAMES = 12;
    private static final int MAX_BUTTONS = 40;
    private static final int MAX_LABEL_LENGTH = 40;

    Content.Text content() {
        HtmlText text = new HtmlText(texts);
        writeRefused(text);
        writeProgress(text);
        List<SentFile> undecided = queued.stream().filter(SentFile::isUndecided).toList();
        if (!undecided.isEmpty()) {
            return batch.answer()
                    .map(answer -> replaceOrKeep(text, undecided, answer.folder()))
                    .orElseGet(() -> question(text, undecided));
        }
        return Content.Text.of(text.say(nextStep()).markup());
    }

    private String nextStep() {
        if (!queued.isEmpty()) {
            return "sending.next.wait";
        }
        if (batch.taken().isEmpty()) {
            return "sending.next.again";
        }
        return batch.taken().getFirst().isOfSender() ? "sending.next.sender" : "sending.next.files";
    }

    private void writeRefused(HtmlText text) {
        List<Batch.Ended> refused = batch.refused();
        for (Batch.Ended file : refused.stream().limit(MAX_REFUSED).toList()) {
            text.text("❌ ").name(file.name()).line();
            text.say("file.failed").text(" ").sentence(file.problem().orElseThrow());
            text.line().line();
        }
        if (refused.size() > MAX_REFUSED) {
            text.text("❌ ").say("more", refused.size() - MAX_REFUSED).line().line();
        }
    }

    private void writeProgress(HtmlText text) {
        List<Batch.Ended> taken = batch.taken();
        List<String> names = Stream.concat(
                        taken.stream().map(Batch.Ended::name),
                        queued.stream().filter(file -> !file.isUndecided()).map(SentFile::name))
                .toList();
        if (names.isEmpty()) {
            return;
        }
        if (names.size() > 1 && taken.size() < names.size()) {
            writeNames(text.say("sending.progress", taken.size(), names.size()), names);
        } else if (names.size() > 1) {
            writeNames(text.say("sending.received", names.size()), names);
        } else if (taken.isEmpty()) {
            text.text("⏳ ").name(names.getFirst());
        } else {
            text.say(taken.getFirst().isOfSender() ? "contact.received" : "send.inbox", names.getFirst());
        }
        text.line().line();
    }

    private static HtmlText writeNames(HtmlText text, List<String> names) {
        names.stream().limit(MAX_NAMES).forEach(name -> text.line().text("• ").name(name));
        return names.size() > MAX_NAMES ? text.line().say("more", names.size() - MAX_NAMES) : text;
    }

    private Content.Text question(HtmlText text, List<SentFile> files) {
        long number = files.getFirst().number();
        List<List<Button>> buttons = new ArrayList<>();
        offered.stream()
                .filter(dataset -> Button.fits(action(SentFiles.KEEP, number, dataset.dataset())))
                .limit(MAX_BUTTONS)
                .forEach(dataset -> buttons.add(List.of(new Button(
                        UntrustedText.line(dataset.title(), MAX_LABEL_LENGTH),
                        action("", number, dataset.dataset())))));
        if (offersNew) {
            buttons.add(List.of(new Button(texts.get("send.new"), action("", number, ""))));
        }
        if (files.size() == 1) {
            text.text("📥 ").name(files.getFirst().name()).line().say("send.what");
        } else {
            writeNames(text.say("sending.files", files.size()), names(files));
            text.line().line().say("sending.what");
            buttons.add(
                    List.of(new Button(texts.get("sending.apart"), SentFiles.WORD + ":" + SentFiles.APART + number)));
        }
        return new Content.Text(text.markup(), buttons, false);
    }

    private Content.Text replaceOrKeep(HtmlText text, List<SentFile> files, String folder) {
        long number = files.getFirst().number();
        boolean isOne = files.size() == 1;
        if (isOne) {
            text.text("📥 ").say("upload.same", files.getFirst().name());
        } else {
            writeNames(text.say("sending.same"), names(files)).line().line().say("sending.same.question");
        }
        Button replace = new Button(
                texts.get(isOne ? "send.replace" : "sending.replace"), action(SentFiles.REPLACE, number, folder));
        Button keep =
                new Button(texts.get(isOne ? "send.keep" : "sending.keep"), action(SentFiles.KEEP, number, folder));
        return new Content.Text(text.markup(), List.of(List.of(replace, keep)), false);
    }

    private static List<String> names(List<SentFile> files) {
        return files.stream().map(SentFile::name).toList();
    }

    private static String action(String answer, long number, String folder) {
        return SentFiles.WORD + ":" + answer + number + ":" + folder;
    }
}
