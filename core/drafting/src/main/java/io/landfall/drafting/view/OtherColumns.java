package io.landfall.drafting.view;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Table;
import io.landfall.drafting.draft.ViewedDraft;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.value.CleanNames;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.header.ColumnNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns that new marks give a dataset. A column that is read from the same cells under another header keeps its name, and its
 * former header becomes an alias. One that the file had only in the former reading is dropped.
 */
final class OtherColumns {
    private final Attributes now;
    private final DatasetContract contract;
    private final SourceFile file;
    private final Map<String, String> answers;
    private final CleanNames names;
    private final List<Edit> edits = new ArrayList<>();
    private final List<String> sums = new ArrayList<>();

    OtherColumns(Attributes now, SourceFile file, Map<String, String> answers) {
        this.now = now;
        this.contract = now.contract();
        this.file = file;
        this.answers = answers;
        this.names = CleanNames.beside(contract.columns());
    }

    List<Edit> edits(List<Mark> marks) throws IOException {
        if (!ofHead(marks).equals(ofHead(contract.reading().marks()))
                && contract.reading().unpivot().isEmpty()) {
            Optional<Attributes> draft = draft(marks);
            if (draft.isPresent()) {
                follow(draft.get(), marks);
            }
        }
        int levels = Mark.Kind.GROUP.among(marks).stream()
                .mapToInt(mark -> Math.max(1, mark.level()) + Math.max(1, mark.rows()) - 1)
                .max()
                .orElse(0);
        for (int level = 1; level <= levels; level++) {
            if (!contract.reading().fromGroup().containsValue(level)) {
                String name = names.column("category", contract.columns().size() + level);
                edits.add(Edit.of(name, Attribute.HEADER, name));
                edits.add(Edit.of(name, Attribute.FROM_GROUP, level));
            }
        }
        return edits;
    }

    private Optional<Attributes> draft(List<Mark> marks) throws IOException {
        try {
            return Optional.of(new Attributes(
                    ViewedDraft.of(file, marks, Optional.empty()).yaml().getBytes(StandardCharsets.UTF_8)));
        } catch (UnreadableFileException e) {
            return Optional.empty(); // the contract may still read it, and reports the cause otherwise
        }
    }

    /** The marks that decide which headers a file has. */
    private static List<Mark> ofHead(List<Mark> marks) {
        return marks.stream()
                .filter(mark -> Set.of(
                                Mark.Kind.ONLY_SHEET,
                                Mark.Kind.CHARSET,
                                Mark.Kind.DELIMITER,
                                Mark.Kind.TRANSPOSED,
                                Mark.Kind.HEADER,
                                Mark.Kind.COLUMNS)
                        .contains(mark.mark()))
                .toList();
    }

    private void follow(Attributes draft, List<Mark> marks) throws IOException {
        Optional<Table> marked = firstTable(draft.contract());
        if (marked.isEmpty() || marked.get().lines().header() == 0) {
            return;
        }
        List<Column> drafted = draft.contract().columns();
        int[] fields = marked.get().fields().columnOfField();
        int[] known = new ColumnNames(contract)
                .match(IntStream.of(fields)
                        .mapToObj(
                                column -> column < 0 ? "" : drafted.get(column).source())
                        .toList());
        Optional<Table> before = firstTable(contract);
        if (before.isEmpty()) {
            if (!Mark.Kind.HEADER.among(marks).isEmpty() && IntStream.of(known).allMatch(column -> column < 0)) {
                aliasInOrder(IntStream.of(fields)
                        .filter(column -> column >= 0)
                        .mapToObj(drafted::get)
                        .toList());
            }
            return;
        }
        int[] former = before.get().fields().columnOfField();
        Set<Integer> lost = IntStream.of(former)
                .filter(column -> column >= 0)
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
        IntStream.of(known).forEach(lost::remove);
        boolean isSame = hasSameCells(before.get(), marked.get());
        for (int field = 0; field < fields.length; field++) {
            if (fields[field] >= 0 && known[field] < 0) {
                boolean isRenamed = isSame && field < former.length && lost.remove(former[field]);
                take(
                        draft,
                        drafted.get(fields[field]),
                        isRenamed ? Optional.of(contract.columns().get(former[field])) : Optional.empty());
            }
        }
        List<String> dropped = lost.stream()
                .map(column -> contract.columns().get(column).name())
                .toList();
        dropped.forEach(name -> edits.add(0, Edit.of(name, Attribute.HEADER, "")));
        if (!sums.isEmpty() && now.of(Attribute.SUMS).to().isArray()) {
            edits.add(Edit.of(
                    "",
                    Attribute.SUMS,
                    now.adding("", Attribute.SUMS, sums).texts().stream()
                            .filter(name -> !dropped.contains(name))
                            .toList()));
        }
    }

    /** Empty unless the contract knows the columns of the file. */
    private Optional<Table> firstTable(DatasetContract reader) throws IOException {
        Outcome outcome = Outcome.of(reader, file, answers, List.of());
        return outcome.questions().stream().anyMatch(question -> question.kind() == Question.Kind.COLUMN)
                ? Optional.empty()
                : outcome.tables().stream().findFirst();
    }

    /** Whether one header overlaps or touches the other. */
    private static boolean hasSameCells(Table before, Table marked) {
        return before.entry() == marked.entry()
                && before.syntax().equals(marked.syntax())
                && marked.lines().header() <= before.lines().body()
                && before.lines().header() <= marked.lines().body();
    }

    /** A file that was refused says nothing against the dataset's columns. With as many columns, it calls them otherwise. */
    private void aliasInOrder(List<Column> drafted) {
        List<Column> own =
                contract.columns().stream().filter(contract.reading()::hasField).toList();
        for (int at = 0; own.size() == drafted.size() && at < own.size(); at++) {
            edits.add(now.adding(
                    own.get(at).name(),
                    Attribute.ALIASES,
                    List.of(drafted.get(at).source())));
        }
    }

    private void take(Attributes draft, Column drafted, Optional<Column> former) {
        if (drafted.position() > 0 || contract.reading().ignoredColumns().contains(drafted.source())) {
            return; // it has no header of its own, or is not wanted; the file's notes name it
        }
        String name = former.map(Column::name)
                .orElseGet(
                        () -> names.column(drafted.source(), contract.columns().size() + 1));
        edits.add(Edit.of(name, Attribute.HEADER, drafted.source()));
        former.filter(column -> column.position() == 0)
                .ifPresent(column -> edits.add(now.adding(name, Attribute.ALIASES, List.of(column.source()))));
        if (former.isEmpty() || former.get().type() instanceof ColumnType.Text) {
            Stream.of(Attribute.TYPE, Attribute.FORMAT, Attribute.ZONE)
                    .forEach(attribute -> edits.add(new Edit(
                            name, attribute, draft.of(drafted.name(), attribute).to())));
        }
        if (draft.of(Attribute.SUMS).texts().contains(drafted.name())) {
            sums.add(name);
        }
    }
}
