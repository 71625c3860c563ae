package io.landfall.job.sealing.replacement;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.answer.Replacing;
import io.landfall.contract.answer.Replacing.Content;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.engine.likeness.RowDifference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The difference between a file and an earlier one, for people.
 *
 * @param rows empty if the files were too large to compare
 * @param sums a sentence for each sum that differs, or for why there are none
 */
record Comparison(
        LedgerEntry earlier, LedgerEntry file, List<Column> columns, Optional<RowDifference> rows, List<Message> sums) {
    private static final int MAX_SUMS = 5;
    private static final int MAX_ROWS_OF_A_KIND = 6;

    Question question() {
        List<String> headers = Stream.concat(Stream.of("±"), columns.stream().map(Column::title))
                .toList();
        return Choices.shortened(new Question(
                Question.Kind.REPLACES,
                "",
                Replacing.scope(file.file().fileId(), Content.of(earlier)),
                Message.of("replace.question")
                        .with("file", earlier.file().name())
                        .with("difference", difference()),
                List.of(
                        new Choice(
                                Replacing.REPLACE,
                                Message.of("replace.choice.replace"),
                                headers,
                                rows.map(Comparison::preview).orElse(List.of())),
                        new Choice(Replacing.ADD, Message.of("replace.choice.add")),
                        new Choice(Question.REFUSE, Message.of("question.refuse")))));
    }

    /** The notes of a file that counts beside the earlier one. */
    List<Message> warning() {
        return notes(Message.of("unusual.repeats").with("file", earlier.file().name()));
    }

    /** The notes of a file that replaced the earlier one. */
    List<Message> receipt() {
        return notes(Message.of("replace.replaces").with("file", earlier.file().name()));
    }

    private List<Message> notes(Message first) {
        return List.of(first, Message.all(difference()));
    }

    private List<Message> difference() {
        List<Message> words = new ArrayList<>();
        words.add(rows.map(found -> Message.of("replace.rows")
                        .with("same", found.same())
                        .with("changed", found.changed().size())
                        .with("added", found.added().size())
                        .with("removed", found.removed().size()))
                .orElse(Message.of("replace.not-compared")
                        .with("before", earlier.rows().stored())
                        .with("after", file.rows().stored())));
        if (file.rows().quarantined() > 0) {
            words.add(Message.of("replace.rejected").with("rows", file.rows().quarantined()));
        }
        words.addAll(sums.subList(0, Math.min(MAX_SUMS, sums.size())));
        if (sums.size() > MAX_SUMS) {
            words.add(Message.of("replace.more-sums").with("count", sums.size() - MAX_SUMS));
        }
        return words;
    }

    private static List<List<String>> preview(RowDifference difference) {
        return Stream.of(
                        marked("≠", difference.changed().stream().map(Comparison::bothVersions)),
                        marked("+", difference.added().stream()),
                        marked("−", difference.removed().stream()))
                .flatMap(Function.identity())
                .toList();
    }

    private static Stream<List<String>> marked(String mark, Stream<List<String>> rows) {
        return rows.limit(MAX_ROWS_OF_A_KIND)
                .map(row -> Stream.concat(Stream.of(mark), row.stream()).toList());
    }

    private static List<String> bothVersions(RowDifference.Change change) {
        return IntStream.range(0, change.after().size())
                .mapToObj(i -> change.before().get(i).equals(change.after().get(i))
                        ? change.after().get(i)
                        : change.before().get(i) + " → " + change.after().get(i))
                .toList();
    }
}
