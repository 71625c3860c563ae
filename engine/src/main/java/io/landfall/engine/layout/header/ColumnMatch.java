package io.landfall.engine.layout.header;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.policy.DoubtPolicy;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.HeaderKey;
import io.landfall.engine.layout.row.Remarks;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.question.HeaderQuestions;
import io.landfall.engine.question.ValueQuestions;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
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

/** Settles what is left after the names are matched: renamed, added and missing columns. */
public final class ColumnMatch {

    /** More renamed columns than this are another table, whatever its width, if each is a question of its own. */
    private static final int MAX_QUESTIONS = 20;

    /** The same if all are one question. */
    private static final int MAX_COMPARED = 500;

    private final DatasetContract contract;
    private final ColumnNames names;
    private final Frame frame;
    private final Decisions decisions;
    private final int[] columnOfField;
    private final RowShape shape;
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
        this.shape = frame.shape();
        this.ignored =
                contract.reading().ignoredColumns().stream().map(HeaderKey::of).collect(Collectors.toSet());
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
        boolean isOtherTable = !missing().isEmpty() && !unknown().isEmpty() && !findNewNames();
        List<Column> absent = missing().stream().map(contract.columns()::get).toList();
        List<Message> unknown = unknown().stream().map(this::called).toList();
        ColumnPresence.check(hasSchema ? absent : List.of(), unknown, frame.names(), contract)
                .forEach(decisions::note);
        if (isOtherTable || !decisions.policy().neverWaits()) {
            ColumnPresence.noteOnOptional(hasSchema || isOtherTable ? absent : List.of())
                    .ifPresent(decisions::note);
        }
        noteEqualHeaders();
        checkUnits();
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
        if (DoubtPolicy.of(contract).grows()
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

    /** False if this is another table, which release 1.0 sealed all the same. */
    private boolean findNewNames() throws UnreadableFileException {
        boolean isOneQuestion = DoubtPolicy.of(contract).grows() && !hasSingleAnswers();
        Optional<ColumnChoices> answer = isOneQuestion
                ? decisions
                        .take(Question.Kind.COLUMN.topic("") + "@" + frame.scope())
                        .flatMap(ColumnChoices::parse)
                : Optional.empty();
        if (answer.isPresent()) {
            apply(answer.get());
            return true;
        }
        List<Integer> missing = missing();
        List<Integer> named = unknown().stream().filter(this::hasOwnName).toList();
        int open = Math.min(missing.size(), unknown().size());
        if (open > MAX_COMPARED) {
            return refuse();
        }
        ChangedColumns changes = new ChangedColumns(
                contract,
                HeaderHistory.fields(frame.names(), frame.below()),
                columnOfField,
                missing,
                isOneQuestion && !named.isEmpty() ? named : unknown(),
                isOneQuestion ? decisions.surroundings().stored().get() : Map.of());
        int similar = isOneQuestion ? changes.similarNames() : 0;
        int found = names.inFile().size() - missing.size() + similar;
        boolean sharesChannels = changes.isRun() && found > 1;
        if ((open > MAX_QUESTIONS && !isOneQuestion) || found == 0 || (open - similar > 2 * found && !sharesChannels)) {
            return refuse();
        }
        if (!isOneQuestion || (named.isEmpty() && !changes.isRun())) {
            askForEach(missing, changes);
        } else if (changes.isDoubtful()) {
            apply(ColumnChoices.parse(decisions.decide(changes.question(frame.scope())))
                    .orElseThrow());
        }
        return true;
    }

    private boolean refuse() throws UnreadableFileException {
        if (!decisions.policy().neverWaits()) {
            throw otherTable(contract, frame.names());
        }
        return false;
    }

    /** Whether someone answered for single columns of this header, before the contract had a series. */
    private boolean hasSingleAnswers() {
        return missing().stream()
                .map(column -> Question.Kind.COLUMN.topic(
                                contract.columns().get(column).name()) + "@" + frame.scope())
                .anyMatch(decisions::isAnswered);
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

    private void askForEach(List<Integer> missing, ChangedColumns changes) throws UnreadableFileException {
        List<Integer> fields = unknown();
        for (int column : missing.stream()
                .sorted(Comparator.comparingInt(column -> -fields.stream()
                        .mapToInt(field -> changes.likeness(column, field))
                        .max()
                        .orElse(0)))
                .limit(MAX_QUESTIONS)
                .toList()) {
            askForNewName(column, changes);
        }
    }

    private Message called(int field) {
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
        Set<String> read = read().stream()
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
        List<String> others = read().stream()
                .filter(field -> !frame.names().get(field).isEmpty()
                        && contract.reading().hasField(columnOf(field))
                        && !names.isDeclared(frame.names().get(field), columnOf(field))
                        && !(columnOf(field).position() > 0
                                && decisions.policy().neverWaits()))
                .map(frame.names()::get)
                .toList();
        if (!others.isEmpty()) {
            decisions.note(Message.of("reading.headers").with("headers", Decisions.listed(others)));
        }
    }

    /** The fields that have a column. */
    private List<Integer> read() {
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

    private void askForNewName(int index, ChangedColumns changes) throws UnreadableFileException {
        Column column = contract.columns().get(index);
        List<Integer> fields = unknown().stream()
                .sorted(Comparator.comparingInt(field -> -changes.likeness(index, field)))
                .limit(2)
                .toList();
        if (fields.isEmpty()) {
            return;
        }
        Map<String, Message> candidates = new LinkedHashMap<>();
        for (int field : fields) {
            String value =
                    hasOwnName(field) ? Question.HEADER_PREFIX + frame.names().get(field) : "field:" + (field + 1);
            candidates.put(value, called(field));
        }
        boolean mayBeAbsent = column.presence() != Column.Presence.MANDATORY
                || decisions.policy().neverWaits();
        Question question = HeaderQuestions.column(frame.scope(), column, candidates, mayBeAbsent);
        int chosen = List.copyOf(candidates.keySet()).indexOf(decisions.decide(question, HeaderQuestions.ABSENT));
        if (chosen >= 0) {
            columnOfField[fields.get(chosen)] = index;
        }
    }

    private void checkUnits() throws UnreadableFileException {
        for (int field : read()) {
            String unit = frame.unit(field);
            Column column = columnOf(field);
            if (!unit.isEmpty() && !isSameUnit(column.unit().orElse(unit), unit)) {
                decisions.decide(ValueQuestions.unit(column, unit));
            }
        }
    }

    /** Only if the zone of a column is that of its own header: one that a person has chosen may cover several offsets. */
    private void checkZones() throws UnreadableFileException {
        for (int field : read()) {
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

    private static boolean isSameUnit(String declared, String found) {
        return HeaderKey.of(declared).equals(HeaderKey.of(found))
                || TimeBase.Elapsed.of("", declared)
                        .filter(time ->
                                TimeBase.Unit.of(found).map(time.unit()::equals).orElse(time.since1970()))
                        .isPresent();
    }
}
