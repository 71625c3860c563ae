package io.landfall.rows.inspection;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.sender.Senders;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.check.AuditedColumns;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.question.LostRows;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.parsing.BatchPool;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.preprocessing.Preprocessing;
import io.landfall.rows.storage.schema.SampleRows;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Gives each answer to a question the first rows that it would store, and applies {@link LostRows}. */
final class Previews {
    private static final int ROWS = 3;
    private static final int MAX_COLUMNS = 6;

    /** An arrival that puts two-digit years from {@link WrittenTime#ANY_FIRST_YEAR} on. */
    private static final Instant ANY_ARRIVAL = Instant.parse("2049-01-01T00:00:00Z");

    private static final FileRef ANY_FILE = new FileRef(Layout.NO_DATASET, "0".repeat(16), 1, "");

    private Previews() {}

    static Question added(Question question, DatasetContract contract, Original original, Map<String, String> answers)
            throws IOException {
        if (original.length() > ScanInPassing.LARGE_BYTES) {
            return question; // each preview would read the whole file
        }
        Object asked = question.text().values().getOrDefault("column", "");
        List<String> renamed = question.choices().stream()
                .filter(any -> ColumnChoices.areAskedBy(question))
                .flatMap(choice -> ColumnChoices.parse(choice.value()).stream())
                .flatMap(choices -> choices.renames().stream())
                .map(ColumnChoices.Header::column)
                .toList();
        Predicate<Column> isAsked = column -> column.source().equals(asked) || renamed.contains(column.name());
        List<Choice> choices = new ArrayList<>();
        List<Long> counts = new ArrayList<>();
        for (Choice choice : question.choices()) {
            Map<String, String> assumed = new HashMap<>(answers);
            assumed.put(question.id(), choice.value());
            try {
                Inspection found = new InspectContent(contract, Long.MAX_VALUE, assumed)
                        .unjudged(original, LostRows.alike(question, choice));
                choices.add(withFirstRows(choice, contract, original, found, isAsked));
                counts.add(found.ranges().stream().mapToLong(RecordRange::rows).sum());
            } catch (UnreadableFileException e) {
                choices.add(choice); // this answer stores nothing
                counts.add(0L);
            }
        }
        return LostRows.weighed(question.withChoices(choices), counts);
    }

    /** An answer with the first rows that it stores. The columns that are asked about are among those shown. */
    static Choice withFirstRows(
            Choice choice, DatasetContract contract, Original original, Inspection found, Predicate<Column> isAsked)
            throws IOException {
        List<Column> columns = contract.columns();
        List<Integer> shown = IntStream.range(0, columns.size())
                .filter(index -> columns.get(index).fromName().isEmpty())
                .boxed()
                .sorted(Comparator.comparing(index -> !isAsked.test(columns.get(index))))
                .limit(MAX_COLUMNS)
                .sorted()
                .toList();
        SampleRows sample = new SampleRows(contract);
        LocalRows.readWhile(anonymous(original, found), ofContentAlone(contract), original, new BatchPool(), batch -> {
            sample.add(Validation.withoutAudit().validate(batch));
            return false;
        });
        List<List<String>> rows = sample.result().rows().stream()
                .limit(ROWS)
                .map(row -> shown.stream().map(row::get).toList())
                .toList();
        return rows.isEmpty()
                ? choice
                : new Choice(
                        choice.value(),
                        choice.label(),
                        shown.stream().map(index -> columns.get(index).source()).toList(),
                        rows);
    }

    static Statement rows(DatasetContract contract, Original original, Inspection found) throws IOException {
        Validation validation = new Validation();
        List<Statement.Item> items = new ArrayList<>();
        LocalRows.read(
                anonymous(original, found, found.ranges()),
                ofContentAlone(contract),
                original,
                Corrections.NONE,
                batch -> new Preprocessing()
                        .apply(validation.validate(batch))
                        .findings()
                        .audited()
                        .ifPresent(rows -> items.addAll(rows.statement().items())));
        return new Statement(AuditedColumns.titles(contract, found.layout()), items);
    }

    /** A file of which only the content is known, with its first entry as the only range. */
    static LandedFile anonymous(Original original, Inspection found) {
        LandedFile.Entry entry = found.entries().get(0);
        RecordRange firstEntry = new RecordRange(
                0,
                0,
                entry.start(),
                entry.end(),
                1,
                found.ranges().get(0).firstLine(),
                found.ranges().stream()
                        .filter(range -> range.entry() == 0)
                        .mapToLong(RecordRange::rows)
                        .sum());
        return anonymous(original, found, List.of(firstEntry));
    }

    /** The same with these ranges. */
    static LandedFile anonymous(Original original, Inspection found, List<RecordRange> ranges) {
        return new LandedFile(
                ANY_FILE,
                original.length(),
                ANY_ARRIVAL,
                ANY_ARRIVAL,
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                found.charset(),
                found.header(),
                found.entries(),
                ranges,
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                found.layout(),
                Optional.empty());
    }

    /** The contract for such a file: without keys, and without values from the file's name. */
    static DatasetContract ofContentAlone(DatasetContract contract) {
        List<Column> columns = contract.columns().stream()
                .map(column -> column.fromName().isEmpty()
                                || column.isComputed()
                                || contract.reading().fromTitle().containsKey(column.name())
                        ? column
                        : Column.of(column.name(), column.source(), column.type()))
                .toList();
        return new DatasetContract(
                contract.dataset(),
                contract.title(),
                contract.version(),
                contract.sha256(),
                contract.arrival(),
                contract.format(),
                contract.place(),
                contract.csv(),
                columns,
                FileRules.NONE,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                contract.reading(),
                Senders.NONE,
                contract.overview(),
                Optional.empty());
    }
}
