package io.landfall.reading.layout;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules.UnusualFile;
import io.landfall.contract.internal.columns.CodeQuestion;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.contract.reading.Total;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.check.AuditedRows;
import io.landfall.reading.check.UnstoredRows;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.row.ColumnSum;
import io.landfall.reading.row.TotalCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What processing saw in a file. Sums, doubts and unnamed values are only taken if the finder had just its head and tail.
 *
 * @param sums of the fields that the file's total has, by their numbers from 0
 * @param doubt the first line that contradicts the layout
 * @param replaced how many cells each replacement changed, by its index
 * @param zeros of the columns that have numbers with leading zeros, by their indexes
 * @param unstored empty if all rows are stored as they were read
 * @param audited empty if the file is not audited
 * @param rounded the first number that lost digits in each column, by its index
 * @param unnamed the first value in a field without a name
 */
public record Findings(
        Map<Integer, ColumnSum> sums,
        Optional<Doubt> doubt,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<Integer, Long> replaced,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<Integer, Zeros> zeros,
        Optional<UnstoredRows> unstored,
        Optional<AuditedRows> audited,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Map<Integer, Rounded> rounded,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<UnnamedValue> unnamed) {
    public static final Findings NONE = new Findings(Map.of(), Optional.empty(), Optional.empty());

    private static final int MAX_ROUNDED = 10;

    /** A line that may be no row, or is written in another way. */
    public record Doubt(long line, String text) {}

    /** A number with more digits than a double keeps, as it is written and as it is stored. */
    public record Rounded(long line, String text, String stored) {}

    /**
     * How the numbers of such a column are written.
     *
     * @param padded the longest one with a leading zero; empty if there is none
     * @param shortest the length of the shortest one
     */
    public record Zeros(String padded, int shortest) {
        Zeros plus(Zeros later) {
            return new Zeros(
                    later.padded.length() > padded.length() ? later.padded : padded,
                    Math.min(shortest, later.shortest));
        }
    }

    public Findings {
        sums = Map.copyOf(sums);
        replaced = Map.copyOf(replaced);
        zeros = Map.copyOf(zeros);
        rounded = Map.copyOf(rounded);
    }

    /** Of a sampled file. */
    public Findings(Map<Integer, ColumnSum> sums, Optional<Doubt> doubt, Optional<UnnamedValue> unnamed) {
        this(sums, doubt, Map.of(), Map.of(), Optional.empty(), Optional.empty(), Map.of(), unnamed);
    }

    public Findings with(AuditedRows rows) {
        return new Findings(sums, doubt, replaced, zeros, unstored, Optional.of(rows), rounded, unnamed);
    }

    /** Whether answers call for a look at every row of a large file. */
    public static boolean needsWholeFile(Map<String, String> answers) {
        return LineQuestions.WHOLE.equals(
                        answers.get(LineQuestions.unseen(0, "").id()))
                || answers.keySet().stream().anyMatch(id -> id.startsWith(Question.Kind.TOTAL.topic("") + ":"));
    }

    public Findings plus(Findings later) {
        Map<Integer, ColumnSum> both = new HashMap<>(sums);
        later.sums.forEach((field, sum) -> both.merge(field, sum, ColumnSum::plus));
        Map<Integer, Long> cells = new HashMap<>(replaced);
        later.replaced.forEach((index, count) -> cells.merge(index, count, Long::sum));
        Map<Integer, Zeros> widths = new HashMap<>(zeros);
        later.zeros.forEach((column, found) -> widths.merge(column, found, Zeros::plus));
        Map<Integer, Rounded> first = new HashMap<>(later.rounded);
        first.putAll(rounded);
        return new Findings(
                both,
                doubt.or(later::doubt),
                cells,
                widths,
                Stream.concat(unstored.stream(), later.unstored.stream()).reduce(UnstoredRows::plus),
                Stream.concat(audited.stream(), later.audited.stream()).reduce(AuditedRows::plus),
                first,
                unnamed.or(later::unnamed));
    }

    /** Whether a total has figures, and each is the sum of its field. */
    public boolean addUpTo(Total total) {
        return !total.values().isEmpty()
                && total.values().entrySet().stream()
                        .allMatch(cell -> TotalCheck.isSum(
                                Integer.parseInt(cell.getKey()),
                                cell.getValue(),
                                field -> sums.getOrDefault(field, ColumnSum.NONE)));
    }

    /** A note for each of the first columns in which a number lost digits. */
    public List<Message> lostDigits(DatasetContract contract) {
        return new TreeMap<>(rounded)
                .entrySet().stream()
                        .limit(MAX_ROUNDED)
                        .map(each -> Message.of("reading.lost-digits")
                                .with(
                                        "column",
                                        Decisions.shown(contract.columns()
                                                .get(each.getKey())
                                                .source()))
                                .with("line", each.getValue().line())
                                .with("value", Decisions.shown(each.getValue().text()))
                                .with("stored", each.getValue().stored()))
                        .toList();
    }

    /**
     * Decides about numbers with leading zeros, which may be codes. A contract whose types follow its files asks. Under any other,
     * a file is amber if such numbers stand beside shorter ones; zeros that fill a fixed width join no two values.
     *
     * @throws UnreadableFileException with a question
     */
    public void judgeZeros(DatasetContract contract, Map<String, String> answers, Consumer<Message> notes)
            throws UnreadableFileException {
        Decisions decisions = new Decisions(answers, Decisions.Asker.WAIT);
        for (Map.Entry<Integer, Zeros> each : new TreeMap<>(zeros).entrySet()) {
            Column column = contract.columns().get(each.getKey());
            String padded = each.getValue().padded();
            if (padded.isEmpty()
                    || column.pattern().isPresent()
                    || Recording.timeColumns(contract).contains(column.name())) {
                continue;
            }
            if (contract.grows()) {
                decisions.decide(CodeQuestion.about(column, padded));
            } else if (each.getValue().shortest() < padded.length()
                    && contract.fileRules().unusual() != UnusualFile.IGNORE
                    && !answers.containsValue(Unusual.FINE)) {
                decisions.note(Message.of("unusual.leading-zeros")
                        .with("column", column.title())
                        .with("example", padded));
            }
        }
        decisions.notes().forEach(notes);
    }

    /**
     * Completes the layout when all rows are read.
     *
     * @param notes receives what people should know
     * @throws UnreadableFileException with a question
     */
    public TableLayout judge(TableLayout layout, List<String> header, DatasetContract contract, Consumer<Message> notes)
            throws UnreadableFileException {
        Table table = layout.tables().get(0);
        if (!table.sampled()) {
            return layout;
        }
        Decisions decisions = new Decisions(layout.answers(), Decisions.Asker.WAIT).under(contract);
        decisions.readAsDeclared();
        if (doubt.isPresent()) {
            decisions.decide(
                    LineQuestions.unseen(doubt.get().line(), doubt.get().text()), LineQuestions.AS_IS);
        }
        if (table.total().isPresent()) {
            Total total = table.total().get();
            SortedMap<Integer, String> cells = new TreeMap<>();
            total.values().forEach((field, text) -> cells.put(Integer.valueOf(field), text));
            TotalCheck check = TotalCheck.of(cells, field -> sums.getOrDefault(field, ColumnSum.NONE));
            int wrong = check.wrong();
            if (wrong >= 0) {
                decisions.decide(TotalCheck.question(
                        total.line(),
                        total.label(),
                        header.get(wrong),
                        cells.getOrDefault(wrong, ""),
                        sums.getOrDefault(wrong, ColumnSum.NONE),
                        Advice.LEAVE_OUT));
            }
            Total checked = new Total(total.line(), total.label(), Map.of(), check.verdict());
            decisions.note(inWords(checked));
            table = table.withTotal(checked);
        }
        unnamed.ifPresent(value -> value.report(contract, decisions));
        decisions.notes().forEach(notes);
        List<Check> checks = Stream.concat(layout.checks().stream(), decisions.checks().stream())
                .toList();
        return layout.withTables(List.of(table)).audited(Check.combined(checks), layout.statement());
    }

    static Message inWords(Total total) {
        return Message.of("reading.total")
                .with("line", total.line())
                .with("label", total.label())
                .with(
                        "verdict",
                        switch (total.verdict()) {
                            case AGREES -> Message.of("reading.total.agrees");
                            case DISAGREES -> Message.of("reading.total.disagrees");
                            case UNCHECKED -> Message.of("reading.total.unchecked");
                        });
    }
}
