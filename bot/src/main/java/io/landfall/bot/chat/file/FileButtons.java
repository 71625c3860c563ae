package io.landfall.bot.chat.file;

import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.question.AnswerButton;
import io.landfall.bot.question.QuestionsCommand;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.WaitReason;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.ledger.FileReading;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The buttons under the message of a file. */
final class FileButtons {
    private FileButtons() {}

    /** The button that brings its question, those that end a doubt, and those that take its answers back. */
    static List<List<Button>> answers(FileState state, Texts texts) {
        List<List<Button>> buttons = new ArrayList<>(ofWarning(state, texts));
        if (state.openQuestion().isPresent()) {
            buttons.add(List.of(new Button(
                    texts.get("file.answer"),
                    QuestionsCommand.WORD + ":" + state.file().key())));
        }
        if (!state.is(FileStatus.COPY)
                && state.reading().filter(FileReading::answered).isPresent()) {
            buttons.addAll(AnswerButton.reopening(state.file(), texts));
        }
        return buttons;
    }

    static Optional<Button> report(FileState state, Texts texts) {
        return state.report()
                .filter(FileState.ReportNews::made)
                .map(_ -> new Button(
                        texts.get("report"),
                        FileReportButton.WORD + ":" + state.file().key()));
    }

    static List<List<Button>> of(FileState state, Texts texts) {
        if (state.waitsFor(WaitReason.NAME)) {
            return List.of(List.of(new Button(
                    texts.get("file.include"),
                    FileCommandButton.INCLUDE + ":" + state.file().key())));
        }
        if (state.waitsForProposal()) {
            return List.of(List.of(NextStep.proposal(state.file(), texts.get("draft.open"))));
        }
        if (state.doubt().isPresent()) {
            return answers(state, texts);
        }
        if (!state.over() && state.rows().isEmpty()) {
            return List.of();
        }
        List<Button> row = new ArrayList<>();
        row.add(new Button(
                texts.get("file.details"),
                DetailsButton.WORD + ":" + state.file().key()));
        if (state.sealed().filter(end -> end.rows().quarantined() > 0).isPresent()) {
            row.add(new Button(
                    texts.get("file.correct"),
                    RejectsButton.WORD + ":" + state.file().key()));
        }
        List<Button> again = new ArrayList<>();
        report(state, texts).ifPresent(again::add);
        if (!state.is(FileStatus.COPY)
                && (state.sealed().isPresent() || state.failed().isPresent())) {
            again.add(new Button(
                    texts.get("reprocess"),
                    FileCommandButton.AGAIN + ":" + state.file().key()));
        }
        List<Button> next =
                state.countingRows() > 0 ? List.of(NextStep.totals(state.file().dataset(), texts)) : List.of();
        return Stream.concat(ofWarning(state, texts).stream(), Stream.of(row, again, next))
                .filter(some -> !some.isEmpty())
                .toList();
    }

    /** Confirm it, or leave it out. */
    private static List<List<Button>> ofWarning(FileState state, Texts texts) {
        if (!state.needsConfirmation()) {
            return List.of();
        }
        Button fine = new Button(
                texts.get(state.confirmationKey()),
                FileCommandButton.FINE + ":" + state.file().key());
        Button wrong = LeaveOutButton.of(state, texts);
        return state.doesNotAddUp() ? List.of(List.of(fine), List.of(wrong)) : List.of(List.of(fine, wrong));
    }
}
