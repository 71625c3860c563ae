package io.landfall.bot.chat.file;

import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.file.DigestFiles;
import io.landfall.bot.state.file.DigestFiles.Failures;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.verdict.RunVerdict;
import io.landfall.totals.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The messages of a backlog.
 *
 * @param title what people call its dataset
 * @param reports how many of the files have reports
 * @param waiting the first file that waits to be taken, if one does
 * @param toCheck the first files that count, but need a look
 * @param runs the files that count and have a verdict
 * @param shared what all its amber files have in common
 */
record DigestText(
        DigestFiles files,
        String title,
        int reports,
        List<FileState> waiting,
        List<Failures> failures,
        List<FileState> toCheck,
        List<FileState> runs,
        Optional<SharedReason> shared) {
    private static final int MAX_FAILED_RUNS = 8;
    private static final int MAX_LABEL_LENGTH = 40;
    private static final int BAR_LENGTH = 12;

    /** The progress, and in the end the result. */
    Content.Text progress(Texts texts) {
        if (files.all() == 0) {
            return Content.Text.of(texts.get("digest.ended"));
        }
        HtmlText text = heading(mark(), texts.get("digest", files.all()), texts);
        if (files.working() > 0) {
            int filled = (int) (BAR_LENGTH * files.done() / files.all());
            text.text("▰".repeat(filled) + "▱".repeat(BAR_LENGTH - filled) + " ")
                    .say("digest.progress", files.done(), files.all())
                    .line();
        }
        write(text, "digest.stored", files.stored());
        write(text, "digest.amber", files.amber());
        write(text, "digest.replaced", files.replaced());
        write(text, "digest.asking", files.asking());
        write(text, "digest.failed", files.failed());
        write(text, "digest.skipped", files.skipped());
        write(text, "digest.waiting", files.waiting());
        List<List<Button>> buttons = new ArrayList<>();
        for (FileState file : waiting) {
            if (file.waitsForProposal()) {
                text.say("draft.offer").line();
            } else {
                text.name(file.file().name())
                        .text(": ")
                        .sentence(file.waitsFor().orElseThrow())
                        .line();
            }
            buttons.addAll(FileButtons.of(file, texts));
        }
        if (files.stored() > 0) {
            text.line()
                    .say("digest.rows", files.rowsStored(), files.rowsRejected())
                    .line();
        }
        write(text, "digest.reports", reports);
        if (!needsPerson() && !toCheck.isEmpty()) {
            text.line().say("digest.look").line();
            toCheck.stream().map(DigestText::details).forEach(buttons::add);
        }
        if (files.working() == 0 && files.rowsStored() > 0) {
            buttons.add(List.of(NextStep.totals(files.dataset(), texts)));
        }
        if (files.working() == 0 && buttons.isEmpty()) {
            buttons.add(NextStep.files(texts));
        }
        return new Content.Text(text.markup(), buttons, false);
    }

    private String mark() {
        if (files.working() > 0 || files.waiting() > 0) {
            return "⏳";
        }
        return verdicts().keySet().stream()
                .findFirst()
                .flatMap(VerdictText::mark)
                .orElse(needsPerson() || files.asking() > 0 || !toCheck.isEmpty() ? "⚠️" : "✅");
    }

    private SortedMap<Verdict, Long> verdicts() {
        return runs.stream()
                .flatMap(file -> file.runVerdict().stream())
                .collect(Collectors.groupingBy(RunVerdict::verdict, TreeMap::new, Collectors.counting()));
    }

    private Stream<FileState> failedRuns() {
        return runs.stream()
                .filter(file -> file.runVerdict().map(RunVerdict::verdict).equals(Optional.of(Verdict.FAIL)))
                .limit(MAX_FAILED_RUNS);
    }

    /** Whether files or runs failed, or files are amber. A change of a message makes no sound, so these get a second one. */
    boolean needsPerson() {
        return !failures.isEmpty() || files.amber() > 0 || verdicts().containsKey(Verdict.FAIL);
    }

    /** The failures by their reasons, and the files to look at. */
    Content.Text problems(Texts texts) {
        if (!needsPerson()) {
            return NextStep.toFiles(
                    heading("✅", texts.get("digest.settled"), texts).markup(), texts);
        }
        HtmlText text = heading(failures.isEmpty() ? "⚠️" : "❌", texts.get("digest.problems"), texts);
        for (Failures group : failures) {
            text.say("digest.failed", group.count())
                    .line()
                    .name(group.first().file().name());
            if (group.count() > 1) {
                text.text(" ").say("more", group.count() - 1);
            }
            group.first().failed().ifPresent(failure -> text.line().sentence(failure.coded()));
            text.line().line();
        }
        failedRuns()
                .forEach(run -> text.text(FileText.mark(run) + " ")
                        .name(run.file().name())
                        .line());
        write(text, "digest.amber", files.amber());
        shared.ifPresent(reason -> {
            text.say("digest.shared").line();
            FileText.writeReasons(text, reason.files().getFirst());
            text.say("digest.shared.advice").line().line();
        });
        text.say("digest.look");
        Stream<List<Button>> single = Stream.of(failures.stream().map(Failures::first), failedRuns(), toCheck.stream())
                .flatMap(some -> some)
                .distinct()
                .map(DigestText::details);
        Stream<List<Button>> together = shared.stream().map(reason -> List.of(ConfirmAllButton.of(reason, texts)));
        return new Content.Text(text.markup(), Stream.concat(single, together).toList(), false);
    }

    private HtmlText heading(String mark, String words, Texts texts) {
        HtmlText text = new HtmlText(texts).text(mark + " ").bold(words);
        if (!runs.isEmpty()) {
            text.text(" · ").sentence(VerdictText.counts(verdicts()));
        }
        text.line();
        String shown = waiting.isEmpty() ? title : FileText.title(waiting.getFirst(), title, texts);
        return files.dataset().equals(Layout.NO_DATASET)
                ? text.line()
                : text.dataset(shown).line().line();
    }

    private static List<Button> details(FileState file) {
        return List.of(new Button(
                UntrustedText.line(FileText.mark(file) + " " + file.file().name(), MAX_LABEL_LENGTH),
                DetailsButton.WORD + ":" + file.file().key()));
    }

    private static void write(HtmlText text, String key, long count) {
        if (count > 0) {
            text.say(key, count).line();
        }
    }
}
