package io.landfall.cli.combine;

import io.landfall.contract.internal.answer.KeptAnswer;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.text.Sha256;
import io.landfall.reading.question.DraftQuestions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A question as a later run recognises it. One about how files are read has an id, which holds for all files with that header. One about
 * certain files is tied to their content, so a file that has changed asks again, and one that was renamed does not.
 *
 * @param files the beginnings of the hashes of all files that it is about; that of the file which asks is first
 */
record Subject(Question question, List<String> files) {
    private static final int DIGITS = 16;

    /** Takes whole hashes. */
    Subject {
        files = files.stream().map(Subject::shortened).toList();
    }

    static String shortened(String sha256) {
        return sha256.substring(0, Math.min(DIGITS, sha256.length()));
    }

    /** The ids of these questions change from run to run. */
    private boolean isTiedToFiles() {
        return !files.isEmpty()
                && (!question.canLast() || Doubt.versionOf(question.id()).isPresent());
    }

    private boolean hasOwnId() {
        return !question.scope().isEmpty() && !DraftQuestions.isOnlyOfDrafts(question);
    }

    private String id() {
        return hasOwnId()
                ? question.id()
                : question.id() + "."
                        + shortened(Sha256.hex(question.text().english().getBytes(StandardCharsets.UTF_8)));
    }

    private String topic() {
        return question.kind().topic(question.subject());
    }

    /** The answers of a draft are places in a list that more files may change. */
    private String identity(Choice choice) {
        return DraftQuestions.isOnlyOfDrafts(question)
                ? shortened(Sha256.hex(
                        DraftQuestions.withoutResult(choice.label()).english().getBytes(StandardCharsets.UTF_8)))
                : choice.value() + (isOneSided(choice) ? "@" + files.get(0) : "");
    }

    /** Only "keep both" means the same whichever of two files asks. */
    private boolean isOneSided(Choice choice) {
        return Doubt.versionOf(question.id()).isPresent()
                && !files.isEmpty()
                && !choice.value().equals(Doubt.Answer.ADD.word());
    }

    /** The earlier answer, if the question still offers it. */
    Optional<KeptAnswer> answerIn(Memory memory) {
        return memory.find(
                        id(),
                        kept -> choice(kept).isPresent()
                                && (!isTiedToFiles() || kept.files().isEmpty()))
                .or(() -> memory.find(
                        topic(),
                        kept -> isTiedToFiles()
                                && kept.files().containsAll(files)
                                && choice(kept).isPresent()));
    }

    Optional<Choice> choice(KeptAnswer kept) {
        return question.choices().stream()
                .filter(choice -> identity(choice).equals(kept.answer()))
                .findFirst()
                // To refuse a file says nothing about the next one with its header.
                .filter(choice ->
                        !choice.value().equals(Question.REFUSE) || kept.files().containsAll(files));
    }

    KeptAnswer answered(Choice choice) {
        return new KeptAnswer(
                isTiedToFiles() ? topic() : id(),
                identity(choice),
                files,
                DraftQuestions.withoutResult(choice.label()).english() + " ← "
                        + question.text().english());
    }
}
