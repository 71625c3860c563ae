package io.landfall.bot.chat.file;

import io.landfall.bot.state.file.FileStage;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.ledger.FileReading;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** All that is known of a file: what happened to it, and apart from that, where it is stored. */
final class DetailsText {
    private static final int MOST_RULES = 15;
    private static final int MOST_NOTES = 8;

    private DetailsText() {}

    static String of(FileState state, UnaryOperator<String> titles, Texts texts) {
        HtmlText text = new HtmlText(texts).text("🔎 ").name(state.file().name());
        state.took().ifPresent(took -> text.text(" · " + texts.duration(took)));
        writeState(text.line(), state, texts);
        text.line();
        state.runVerdict()
                .ifPresent(run -> VerdictText.writeReasons(
                                text.sentence(run.headline()).line(), run)
                        .line());
        writeTimes(text, state, texts);
        state.reading()
                .map(FileReading::lines)
                .filter(lines -> !lines.isEmpty())
                .ifPresent(lines -> {
                    text.line().bold(texts.get("reading")).line();
                    FileText.writeNotes(text, lines, MOST_NOTES);
                });
        if (!state.rejects().isEmpty()) {
            text.line().bold(texts.get("rejects")).line();
            RuleText.write(text, state.rejects(), titles, MOST_RULES, texts);
            state.firstRejects()
                    .forEach(row -> text.text("   ").note(row.withPlace()).line());
        }
        if (!state.notes().isEmpty()) {
            text.line().bold(texts.get("notes")).line();
            FileText.writeNotes(text, state.notes(), MOST_NOTES);
        }
        state.question()
                .ifPresent(question ->
                        text.line().text("❓ ").sentence(question.text()).line());
        state.failed()
                .filter(failure -> failure.question().isEmpty())
                .ifPresent(failure -> text.line()
                        .say(state.is(FileStatus.COPY, FileStatus.COPY_OF_WITHDRAWN) ? "file.duplicate" : "file.failed")
                        .text(" ")
                        .sentence(failure.coded())
                        .line());
        return text.markup();
    }

    /** Its ids and paths, which only an admin needs. */
    static String forAdmin(FileState state, Texts texts) {
        HtmlText text =
                new HtmlText(texts).text("🔎 ").name(state.file().name()).line().line();
        state.failed()
                .ifPresent(failure -> text.say("details.failed", failure.stage(), failure.reason())
                        .line());
        write(text, "details.file", state.file().key());
        state.landed().ifPresent(landed -> {
            write(text, "details.copy", landed.rawPath());
            text.text("SHA-256 ").name(landed.sha256()).line();
            text.say("details.length", landed.bytes(), landed.ranges()).line();
        });
        state.sealed().ifPresent(end -> {
            write(text, "details.ledger", end.ledgerPath());
            write(text, "details.contract", end.contractVersion());
        });
        state.cleared().ifPresent(cleared -> FileText.writeCleared(text, cleared));
        return text.markup();
    }

    /** Details are also reached from lists, without the file's own message. */
    private static void writeState(HtmlText text, FileState state, Texts texts) {
        if (state.countingRows() > 0) {
            text.say("chat.counting", state.countingRows());
        } else if (state.over() || state.wentOn() || state.waitEnd().isPresent()) {
            text.say("version.not-counting");
        } else if (state.waitsForProposal()) {
            text.say("draft.offer");
        } else if (state.waitsFor().isPresent()) {
            text.say("file.waits").text(" ").sentence(state.waitsFor().get());
        } else {
            text.text(texts.get(state.current().doing()));
        }
        text.line();
    }

    private static void write(HtmlText text, String key, String name) {
        text.say(key).text(" ").name(name).line();
    }

    private static void writeTimes(HtmlText text, FileState state, Texts texts) {
        Optional<Instant> before = Optional.empty();
        for (FileStage stage : FileStage.values()) {
            Optional<Instant> reached = state.time(stage.reachedBy());
            if (reached.isPresent()) {
                String done = texts.get(stage.done());
                if (before.isPresent()) {
                    text.say("details.after", done, texts.duration(Duration.between(before.get(), reached.get())));
                } else {
                    text.say("details.at", done, texts.moment(reached.get()));
                }
                text.line();
                before = reached;
            }
        }
    }
}
