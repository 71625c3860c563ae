package io.landfall.reading.header;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.HeaderHistory.Field;
import io.landfall.reading.question.HeaderQuestions;
import io.landfall.reading.question.ValueQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Handles the fields and columns that {@link ColumnNames} could not pair: it asks whether "Amount" is now "Net amount", for example. */
public final class ColumnMatch {

    /** More renamed columns than this are another table, whatever its width, if each is a question of its own. */
    private static final int MAX_QUESTIONS = 20;

    /** The limit of renamed columns if one question covers them all. */
    private static final int MAX_COMPARED = 500;

    private final DatasetContract contract;
    private final ColumnNames names;
    private final Frame frame;
    private final Decisions decisions;
    private final int[] columnOfField;
    private final RowShape shape;
    private final FieldUnits units;
    private final Set<String> ignored;
    private final List<Integer> onSheet;

    /** Completes {@code columnOfField} in place. {@code onSheet} has the column of each field of a sheet, and is empty otherwise. */
    public ColumnMatch(
            DatasetContract contract,
            ColumnNames names,
            Frame frame,
            int[] columnOfField,
            Decisions decisions,
            List<Integer> onSheet) {
        this.onSheet = onSheet;
        this.contract = contract;
        this.names = names;
        this.frame = frame;
        this.columnOfField = columnOfField;
        this.decisions = decisions;
        this.units = new FieldUnits(contract, frame, decisions);
        this.shape = frame.shape();
        this.ignored =
                contract.reading().ignoredColumns().stream().map(HeaderKey::of).collect(Collectors.toSet());
    }

    /**
     * The frame with the groups that {@link ColumnNames} has dropped from its names, if a new field continues one of these columns as
     * well: {@code Amount} may have become {@code Sales / Total}, and not {@code Refunds / Amount}.
     */
    public static Frame withGroups(Frame frame, DatasetContract contract, ColumnNames names, Decisions decisions) {
        if (frame.header().size() < 2
                || !contract.grows()
                || contract.reading().unpivot().isPresent()
                || PeriodAbove.of(frame).isPresent()
                || decisions.isAnswered(idOfAll(frame))) {
            return frame;
        }
        Frame written = frame.withNames(
                Frame.of(frame.header(), 0, frame.header().size()).names());
        if (written.names().size() != frame.names().size() || written.names().equals(frame.names())) {
            return frame;
        }
        int[] columns = names.match(frame.names());
        List<Integer> unknown = new ColumnMatch(contract, names, frame, columns, decisions, List.of()).unknown();
        if (unknown.isEmpty() || decisions.isAnswered(idOfAll(written))) {
            return unknown.isEmpty() ? frame : written;
        }
        List<Field> fields = HeaderHistory.fields(written.names(), frame.below());
        List<Field> others = unknown.stream().map(fields::get).toList();
        Map<String, List<String>> stored = decisions.surroundings().stored().get();
        boolean isContested = IntStream.range(0, columns.length)
                .filter(field -> columns[field] >= 0
                        && !fields.get(field).header().equals(frame.names().get(field)))
                .anyMatch(field -> Field.of(contract.columns().get(columns[field]), stored)
                        .isContested(fields.get(field), others));
        return isContested ? written : frame;
    }

    private static String idOfAll(Frame frame) {
        return Question.Kind.COLUMN.topic("") + "@" + frame.scope();
    }

    private String idOf(int column) {
        return Question.Kind.COLUMN.topic(contract.columns().get(column).name()) + "@" + frame.scope();
    }

    /**
     * Asks about new names, and applies the contract's rules for missing and unknown columns.
     *
     * @param hasSchema false for JSON, where a column without values has no key
     * @return the fields that stay unknown
     */
    public List<Integer> settle(boolean hasSchema) throws UnreadableFileException {
        decisions.watcher().see(frame.names(), frame.below(), columnOfField);
        noteOtherSpellings();
        followRemarks();
        if (units.isRun() || (contract.grows() && !decisions.isAnswered(idOfAll(frame)) && !hasSingleAnswers())) {
            units.match(missing(), unknown(), columnOfField);
        }
        boolean mayBeRenamed = unknown().stream().anyMatch(field -> units.isRun() || !units.isOtherChannel(field));
        boolean isOtherTable = !missing().isEmpty() && mayBeRenamed && !findRenames();
        List<Column> absent = missing().stream().map(contract.columns()::get).toList();
        List<Message> unknown = unknown().stream().map(this::fieldInWords).toList();
        ColumnPresence.check(hasSchema ? absent : List.of(), unknown, frame.names(), contract)
                .forEach(decisions::note);
        if (isOtherTable || !decisions.keepsDeclared()) {
            ColumnPresence.noteOnOptional(hasSchema || isOtherTable ? absent : List.of())
                    .ifPresent(decisions::note);
        }
        noteEqualHeaders();
        for (int field : matchedFields()) {
            units.check(field, columnOf(field));
        }
        checkZones();
        TimeScale.check(contract, frame, columnOfField, decisions);
        StatedRate.check(contract, frame.titles(), decisions);
        return unknown();
    }

    /** Remarks beside a table have no header, and move to the right when it gets a column. */
    private void followRemarks() {
        int last = columnOfField.length - 1;
        List<Integer> remarks = missing().stream()
                .filter(index -> isUnnamedText(contract.columns().get(index)))
                .toList();
        if (contract.grows()
                && remarks.size() == 1
                && unknown().contains(last)
                && frame.names().indexOf("") == last
                && shape.kinds().get(last) == CellKind.TEXT
                && !hasSingleAnswers()) {
            columnOfField[last] = remarks.get(0);
        }
    }

    private static boolean isUnnamedText(Column column) {
        return column.position() > 1
                && column.source().equals(column.name())
                && column.type() instanceof ColumnType.Text;
    }

    /** Asks which missing columns were renamed. Another table is refused, or gives false if the policy never lets the file wait. */
    private boolean findRenames() throws UnreadableFileException {
        boolean grows = contract.grows();
        Optional<String> answer = grows ? decisions.take(idOfAll(frame)) : Optional.empty();
        boolean isEachAlone = answer.equals(Optional.of(ColumnChoices.EACH_ALONE));
        boolean isOneQuestion = grows && (isEachAlone || !hasSingleAnswers());
        Optional<ColumnChoices> chosen = answer.filter(any -> isOneQuestion).flatMap(ColumnChoices::parse);
        if (chosen.isPresent()) {
            apply(chosen.get());
            return true;
        }
        List<Integer> missing = missing();
        List<Integer> named = unknown().stream().filter(this::hasOwnName).toList();
        int open = Math.min(missing.size(), unknown().size());
        if (open > MAX_COMPARED) {
            return refuseAsOtherTable();
        }
        ChangedColumns changes = new ChangedColumns(
                contract,
                HeaderHistory.fields(frame.names(), frame.below()),
                columnOfField,
                missing,
                isOneQuestion && !named.isEmpty() ? named : unknown(),
                isOneQuestion ? decisions.surroundings().stored().get() : Map.of());
        if (isEachAlone) {
            askForEach(missing, changes, true);
            return true;
        }
        int similar = isOneQuestion ? changes.similarNames() : 0;
        int found = names.inFile().size() - missing.size() + similar;
        boolean sharesChannels = changes.isRun() && found > 1;
        if ((open > MAX_QUESTIONS && !isOneQuestion) || found == 0 || (open - similar > 2 * found && !sharesChannels)) {
            return refuseAsOtherTable();
        }
        if (!isOneQuestion) {
            askForEach(missing, changes, false);
        } else if (named.isEmpty() && !changes.isRun()) {
            askForEach(missing.stream().filter(changes::mayBeRenamed).toList(), changes, false);
        } else if (missing.stream().anyMatch(changes::mayBeRenamed)) {
            String value = decisions.decide(changes.question(frame.scope()));
            if (value.equals(ColumnChoices.EACH_ALONE)) {
                askForEach(missing, changes, true);
            }
            ColumnChoices.parse(value).ifPresent(this::apply);
        }
        return true;
    }

    private boolean refuseAsOtherTable() throws UnreadableFileException {
        if (!decisions.keepsDeclared()) {
            throw otherTable(contract, frame.names());
        }
        return false;
    }

    /** Whether someone answered for single columns of this header, before the contract had a series. */
    private boolean hasSingleAnswers() {
        return missing().stream().map(this::idOf).anyMatch(decisions::isAnswered);
    }

    private boolean hasOwnName(int field) {
        String name = frame.names().get(field);
        return !name.isEmpty() && Collections.frequency(frame.names(), name) == 1;
    }

    private void apply(ColumnChoices choices) {
        for (ColumnChoices.Header rename : choices.renames()) {
            int field = frame.names().indexOf(rename.header());
            int column = contract.indexOf(rename.column());
            if (field >= 0 && columnOfField[field] < 0 && missing().contains(column)) {
                columnOfField[field] = column;
            }
        }
    }

    /** Asks about one column at a time. If a person wanted that, only about those that may be renamed. */
    private void askForEach(List<Integer> missing, ChangedColumns changes, boolean isWanted)
            throws UnreadableFileException {
        List<Integer> fields = unknown();
        for (int column : missing.stream()
                .filter(column -> !isWanted || changes.mayBeRenamed(column) || decisions.isAnswered(idOf(column)))
                .sorted(Comparator.comparingInt(column -> -fields.stream()
                        .mapToInt(field -> changes.likeness(column, field))
                        .max()
                        .orElse(0)))
                .limit(isWanted ? MAX_COMPARED : MAX_QUESTIONS)
                .toList()) {
            askForNewName(column, changes, !isWanted || changes.isLikelyRenamed(column));
        }
    }

    private Message fieldInWords(int field) {
        String name = frame.names().get(field);
        return name.isEmpty() && !onSheet.isEmpty()
                ? Message.of("sheet.unnamed-column").with("letters", Sheet.letters(onSheet.get(field)))
                : ColumnPresence.called(name, field);
    }

    /** On a sheet, labels of totals and signatures stand in columns of their own. */
    private boolean hasValues(int field) {
        return onSheet.isEmpty()
                ? shape.kinds().get(field) != CellKind.EMPTY
                : frame.below().stream().anyMatch(row -> !row.isBlank(field) && Remarks.isLikeTheRows(row, shape));
    }

    private void noteEqualHeaders() {
        Set<String> read = matchedFields().stream()
                .filter(field -> columnOf(field).position() == 0)
                .map(frame.names()::get)
                .collect(Collectors.toSet());
        List<String> again = unknown().stream()
                .map(frame.names()::get)
                .filter(read::contains)
                .distinct()
                .toList();
        if (!again.isEmpty()) {
            decisions.note(Message.of("reading.equal-headers").with("headers", Decisions.listed(again)));
        }
    }

    public static UnreadableFileException otherTable(DatasetContract contract, List<String> found) {
        return new UnreadableFileException(
                "missing-columns",
                Message.of("reading.other-table")
                        .with("found", Decisions.listed(found))
                        .with(
                                "columns",
                                Decisions.listed(contract.columns().stream()
                                        .map(Column::source)
                                        .toList())));
    }

    private void noteOtherSpellings() {
        List<String> others = matchedFields().stream()
                .filter(field -> !frame.names().get(field).isEmpty()
                        && contract.reading().hasField(columnOf(field))
                        && !names.isDeclared(frame.names().get(field), columnOf(field))
                        && !(columnOf(field).position() > 0 && decisions.keepsDeclared()))
                .map(frame.names()::get)
                .toList();
        if (!others.isEmpty()) {
            decisions.note(Message.of("reading.headers").with("headers", Decisions.listed(others)));
        }
    }

    private List<Integer> matchedFields() {
        return IntStream.range(0, columnOfField.length)
                .filter(field -> columnOfField[field] >= 0)
                .boxed()
                .toList();
    }

    private Column columnOf(int field) {
        return contract.columns().get(columnOfField[field]);
    }

    private List<Integer> missing() {
        Set<Integer> missing = new TreeSet<>(names.inFile());
        IntStream.of(columnOfField).forEach(missing::remove);
        return new ArrayList<>(missing);
    }

    /** Fields without a column, except ignored ones and those with neither name nor values. */
    private List<Integer> unknown() {
        return IntStream.range(0, columnOfField.length)
                .filter(field -> columnOfField[field] < 0)
                .filter(field -> !frame.names().get(field).isEmpty() || hasValues(field))
                .filter(field -> ignored.isEmpty()
                        || !ignored.contains(HeaderKey.of(frame.names().get(field))))
                .boxed()
                .toList();
    }

    /** An answer stays among the choices, whatever the stored values are by now. */
    private void askForNewName(int index, ChangedColumns changes, boolean isLikely) throws UnreadableFileException {
        Column column = contract.columns().get(index);
        String answer = decisions.take(idOf(index)).orElse("");
        List<Integer> fields = unknown().stream()
                .filter(field ->
                        !units.isOtherChannel(field) || choiceFor(field).equals(answer))
                .sorted(Comparator.comparing(
                                (Integer field) -> !choiceFor(field).equals(answer))
                        .thenComparingInt(field -> -changes.likeness(index, field)))
                .limit(2)
                .toList();
        if (fields.isEmpty()) {
            return;
        }
        Map<String, Message> candidates = new LinkedHashMap<>();
        fields.forEach(field -> candidates.put(choiceFor(field), fieldInWords(field)));
        boolean mayBeAbsent = column.presence() != Column.Presence.MANDATORY || decisions.keepsDeclared();
        Question question = HeaderQuestions.column(frame.scope(), column, candidates, mayBeAbsent)
                .recommending(isLikely ? 0 : fields.size());
        int chosen = List.copyOf(candidates.keySet()).indexOf(decisions.decide(question, HeaderQuestions.ABSENT));
        if (chosen >= 0) {
            columnOfField[fields.get(chosen)] = index;
        }
    }

    private String choiceFor(int field) {
        return hasOwnName(field) ? Question.HEADER_PREFIX + frame.names().get(field) : "field:" + (field + 1);
    }

    public FieldUnits units() {
        return units;
    }

    /** Only if the zone of a column is that of its own header: one that a person has chosen may cover several offsets. */
    private void checkZones() throws UnreadableFileException {
        for (int field : matchedFields()) {
            Column column = columnOf(field);
            if (column.type() instanceof ColumnType.Timestamp time
                    && !time.zone().isEmpty()) {
                ZoneId zone = ZoneId.of(time.zone()).normalized();
                Optional<ZoneId> other = ZoneNames.in(frame.names().get(field)).filter(found -> !found.equals(zone));
                if (other.isPresent() && ZoneNames.in(column.source()).equals(Optional.of(zone))) {
                    decisions.confirms(
                            ValueQuestions.zone(column, ZoneNames.shown(zone), ZoneNames.shown(other.get())));
                }
            }
        }
    }
}
