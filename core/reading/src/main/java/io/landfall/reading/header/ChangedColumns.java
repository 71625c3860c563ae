package io.landfall.reading.header;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.columns.ColumnChoices.Header;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.HeaderHistory.Field;
import io.landfall.reading.question.HeaderQuestions;
import io.landfall.reading.row.CellKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The columns of a contract that a file lacks, beside the fields that the contract lacks. It makes one question of them all. */
final class ChangedColumns {
    private static final int MAX_NAMED = 8;

    private final DatasetContract contract;
    private final List<Field> fields;
    private final List<Integer> missing;
    private final List<Integer> unknown;
    private final Map<String, List<String>> stored;

    /** For some missing columns their likely field, and one that is as likely or only guessed. */
    private final Map<Integer, Integer> proposed = new TreeMap<>();

    private final Map<Integer, Integer> rivals = new TreeMap<>();

    /** Whether it is a run of a recording that has its time and all required columns. */
    private final boolean isRun;

    private int similarNames;

    /**
     * Compares the two.
     *
     * @param stored values of the newest stored file. A column that it lacks went earlier, and only its name can match
     */
    ChangedColumns(
            DatasetContract contract,
            List<Field> fields,
            int[] columnOfField,
            List<Integer> missing,
            List<Integer> unknown,
            Map<String, List<String>> stored) {
        this.contract = contract;
        this.fields = fields;
        this.missing = missing;
        this.unknown = unknown;
        this.stored = stored;
        this.isRun = contract.grows()
                && missing.stream().noneMatch(this::isMandatory)
                && Recording.of(contract).isPresent()
                && Recording.timeColumns(contract).stream()
                        .map(contract::indexOf)
                        .noneMatch(missing::contains);
        List<Field> before = IntStream.range(0, contract.columns().size())
                .mapToObj(column -> missing.contains(column) ? asStored(column) : common(column))
                .toList();
        List<Field> after = IntStream.range(0, fields.size())
                .mapToObj(field -> unknown.contains(field) ? fields.get(field) : common(columnOfField[field]))
                .toList();
        for (HeaderHistory.Match match : HeaderHistory.of(before, after).matches()) {
            int column = match.earlier().field();
            if (missing.contains(column)
                    && unknown.contains(match.later().field())
                    && (!isRun || match.mayBeOneChannel())) {
                if (match.reason() == HeaderHistory.Reason.GUESS) {
                    rivals.put(column, match.later().field());
                    continue;
                }
                proposed.put(column, match.later().field());
                match.rivals().stream().findFirst().ifPresent(rival -> rivals.put(column, rival.field()));
                similarNames += match.reason().isByName() ? 1 : 0;
            }
        }
    }

    private Field asStored(int index) {
        Column column = contract.columns().get(index);
        return isGone(index)
                ? new Field(column.source(), List.of())
                : Field.of(column, stored)
                        .summed(contract.grows() && contract.overview().sums().contains(column.name()));
    }

    /** Stands for a column that is no part of the change, and only marks the places of the others. */
    private static Field common(int column) {
        return new Field("#" + (column + 1), CellKind.EMPTY, List.of());
    }

    boolean isRun() {
        return isRun;
    }

    /** How many missing columns have a field with a similar name. */
    int similarNames() {
        return similarNames;
    }

    /** How likely a field is a missing column: by the proposal, then the kind of its values, then its place. */
    int likeness(int column, int field) {
        return (proposed.getOrDefault(column, -1) == field ? 8 : rivals.getOrDefault(column, -1) == field ? 4 : 0)
                + (isOfKind(column, field) ? 2 : 0)
                + (field == column ? 1 : 0);
    }

    private boolean isOfKind(int column, int field) {
        CellKind kind = CellKind.of(contract.columns().get(column).type());
        return fields.get(field).kind() == kind
                || (kind == CellKind.TEXT && Likeness.ofValues(asStored(column), fields.get(field)).weight > 0);
    }

    /** Whether a column may have got another name. Otherwise columns just come and go. */
    boolean mayBeRenamed(int column) {
        return isLikelyRenamed(column)
                || (!isRun && !isGone(column) && unknown.stream().anyMatch(field -> isOfKind(column, field)));
    }

    boolean isLikelyRenamed(int column) {
        return proposed.containsKey(column) || isMandatory(column);
    }

    private boolean isGone(int column) {
        return List.of().equals(stored.get(contract.columns().get(column).name()));
    }

    private boolean isMandatory(int column) {
        return contract.columns().get(column).presence() == Column.Presence.MANDATORY;
    }

    /** The question, with the proposed matches as its first choice. */
    Question question(String scope) {
        Map<Integer, Integer> likely = completed(proposed, true);
        Map<Integer, Integer> others = new TreeMap<>(likely);
        rivals.forEach((column, field) -> {
            if (!others.containsValue(field)) {
                others.put(column, field);
            }
        });
        List<Choice> choices = new ArrayList<>(List.of(choice("proposed", likely)));
        Map<Integer, Integer> second = others.equals(likely) ? completed(likely, false) : others;
        if (!second.equals(likely)) {
            choices.add(choice("other", second));
        }
        boolean hasSeveral = second.size() > 1;
        // An event has room for four answers. Those for single columns can keep all of them apart, too.
        if (!likely.isEmpty() && missing.stream().noneMatch(this::isMandatory) && !(hasSeveral && choices.size() > 1)) {
            choices.add(choice("apart", Map.of()));
        }
        if (hasSeveral) {
            choices.add(HeaderQuestions.eachAlone());
        }
        List<String> absent = missing.stream()
                .filter(column -> !isGone(column) || likely.containsKey(column))
                .map(column -> contract.columns().get(column).source())
                .toList();
        Question question = HeaderQuestions.columns(
                scope, quoted(absent), quoted(unknown.stream().map(this::header).toList()), choices);
        boolean maySplitTotal = contract.overview()
                .total()
                .map(contract::indexOf)
                .filter(total -> rivals.containsKey(total) && !likely.containsKey(total))
                .isPresent();
        return maySplitTotal ? question.withoutRecommendation() : question;
    }

    /**
     * Some matches with further ones that are only guessed: for the columns without which the file would be refused, or else for
     * those that have a field of their kind in their place.
     */
    private Map<Integer, Integer> completed(Map<Integer, Integer> matches, boolean mandatory) {
        Map<Integer, Integer> all = new TreeMap<>(matches);
        for (int column : missing) {
            if (!all.containsKey(column) && (mandatory ? isMandatory(column) : !isGone(column))) {
                unknown.stream()
                        .filter(field -> !all.containsValue(field))
                        .filter(field ->
                                mandatory || (isOfKind(column, field) && (field == column || unknown.size() == 1)))
                        .reduce((best, next) -> likeness(column, next) > likeness(column, best) ? next : best)
                        .ifPresent(field -> all.put(column, field));
            }
        }
        return all;
    }

    private Choice choice(String word, Map<Integer, Integer> fieldOfColumn) {
        Map<Integer, Column> columnOfField = new TreeMap<>();
        fieldOfColumn.forEach(
                (column, field) -> columnOfField.put(field, contract.columns().get(column)));
        String value = new ColumnChoices(unknown.stream()
                        .map(field -> new Header(
                                header(field),
                                Optional.ofNullable(columnOfField.get(field))
                                        .map(Column::name)
                                        .orElse(ColumnChoices.ADD)))
                        .toList())
                .value(word);
        Message pairs = Phrases.first(
                columnOfField.entrySet().stream()
                        .map(match ->
                                pair(header(match.getKey()), match.getValue().source()))
                        .toList(),
                MAX_NAMED);
        return new Choice(
                value,
                columnOfField.isEmpty()
                        ? Message.of("question.columns.apart")
                        : columnOfField.size() == unknown.size()
                                ? Message.of("question.columns.renamed").with("pairs", pairs)
                                : Message.of("question.columns.some-renamed").with("pairs", pairs));
    }

    private static Message pair(String field, String column) {
        return Message.of("question.columns.pair")
                .with("field", Decisions.shownAmong(field, List.of(column)))
                .with("column", Decisions.shownAmong(column, List.of(field)));
    }

    private String header(int field) {
        return fields.get(field).header();
    }

    private static Message quoted(List<String> names) {
        return Phrases.first(
                names.stream()
                        .map(name -> "'" + Decisions.shownAmong(name, names) + "'")
                        .toList(),
                MAX_NAMED);
    }
}
