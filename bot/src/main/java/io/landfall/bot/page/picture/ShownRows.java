package io.landfall.bot.page.picture;

import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.PublishedFiles;
import io.landfall.bot.state.totals.PublishedTable;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Placeholders;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.totals.jdbc.Queries;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rows that a picture is made of. */
public record ShownRows(PublishedTable table, PublishedFiles files, List<Field> fields) {
    /** Rows and columns that the first choice of a category is made from. */
    private static final int SAMPLE_ROWS = 2_000;

    private static final int SAMPLE_COLUMNS = 20;

    /** Empty if the dataset has no table yet. */
    public static Optional<ShownRows> find(Queries queries, DatasetContract contract, PublishedFiles files)
            throws SQLException {
        return PublishedTable.find(queries, contract).map(table -> {
            Map<String, Field> fields = new LinkedHashMap<>();
            table.stored().forEach(field -> fields.merge(field.name(), field, ShownRows::together));
            return new ShownRows(table, files, List.copyOf(fields.values()));
        });
    }

    /** The page that merges the spellings of a column, if that is a category in the files. */
    public static Optional<String> spellings(DatasetContract contract, String name) {
        return contract.columns().stream()
                .filter(column -> column.name().equals(name) && column.type() instanceof ColumnType.Text)
                .filter(column -> !contract.fileRules().keys().contains(List.of(name)))
                .map(column -> "/datasets/" + contract.dataset() + "/spellings/" + name)
                .findFirst();
    }

    /** The rows of other files of the dataset. */
    public ShownRows with(PublishedFiles others) {
        return new ShownRows(table, others, fields);
    }

    /** Empty unless they are of a recording. */
    Optional<RunClock> clock() {
        return Recording.of(contract()).flatMap(recording -> RunClock.of(recording.time(), fields));
    }

    Optional<Field> phase() {
        return Recording.of(contract())
                .flatMap(Recording::phase)
                .flatMap(name -> named(fields, name))
                .map(field -> new Field(field.name(), field.title(), Field.Kind.TEXT, field.term() + "::text"));
    }

    /** The term for the coordinate of a row on the time axis; NULL if there is none. */
    public String time() {
        return axis().map(Field::coordinate).orElse("NULL::float8");
    }

    public Queries queries() {
        return table.queries();
    }

    DatasetContract contract() {
        return table.rules().contract();
    }

    /** A table and a condition, to follow {@code FROM}. */
    public String source() {
        String rows = table.name() + " WHERE " + files.condition();
        return clock().map(clock -> clock.source(rows)).orElse(rows);
    }

    /** A column whose type was changed has its values in several columns of the table. */
    private static Field together(Field older, Field newer) {
        boolean isText = newer.kind() == Field.Kind.TEXT;
        return isText || older.kind() == newer.kind() || (older.hasMonths() && newer.hasMonths())
                ? new Field(
                        newer.name(),
                        newer.title(),
                        newer.kind(),
                        "coalesce(" + newer.term() + ", " + older.term() + (isText ? "::text)" : ")"))
                : newer;
    }

    /** The column that says which month a row belongs to. */
    Optional<Field> calendar() {
        List<Field> dated = fields.stream().filter(Field::hasMonths).toList();
        return table.rules()
                .time()
                .flatMap(name -> named(dated, name))
                .or(() -> dated.stream().findFirst());
    }

    /** The time axis of a chart. A date and a time of day in two columns make one. */
    public Optional<Field> axis() {
        return clock().map(RunClock::axis).or(this::axisOfTable);
    }

    private Optional<Field> axisOfTable() {
        Optional<Field> clock = of(Field.Kind.TIME).stream().findFirst();
        Optional<Field> day = calendar().filter(field -> field.kind() == Field.Kind.DATE);
        if (day.isPresent() && clock.isPresent()) {
            return Optional.of(new Field(
                    day.get().name(),
                    day.get().title(),
                    Field.Kind.TIMESTAMP,
                    "(" + day.get().term() + " + coalesce(" + clock.get().term() + ", '00:00'))"));
        }
        return calendar()
                .or(() -> clock)
                .or(() -> fields.stream().filter(Field::isElapsedTime).findFirst());
    }

    /** The numbers that can be drawn or added up. */
    public List<Field> numbers() {
        Placeholders placeholders = Placeholders.of(contract());
        String axis = axis().map(Field::name).orElse("");
        return of(Field.Kind.NUMBER).stream()
                .filter(field -> !field.name().equals(axis))
                .map(field -> new Field(
                        field.name(),
                        field.title(),
                        field.kind(),
                        placeholders.without(field.name(), field.term(), "float8")))
                .toList();
    }

    /** The columns that rows can be grouped by. */
    List<Field> categories() {
        return of(Field.Kind.TEXT).stream()
                .filter(field -> !contract().fileRules().keys().contains(List.of(field.name())))
                .toList();
    }

    private List<Field> of(Field.Kind kind) {
        return fields.stream().filter(field -> field.kind() == kind).toList();
    }

    static Optional<Field> named(List<Field> fields, String name) {
        return fields.stream().filter(field -> field.name().equals(name)).findFirst();
    }

    /**
     * The first category whose values repeat and meet a condition, judged by the first rows.
     *
     * @param condition an aggregate of the category {@code c} and the time {@code t}
     */
    Optional<Field> firstCategory(String condition) throws SQLException {
        for (Field field : categories().stream().limit(SAMPLE_COLUMNS).toList()) {
            String sql = "SELECT count(DISTINCT c) BETWEEN 2 AND count(*) / 2 AND " + condition + " FROM (SELECT "
                    + field.term() + " AS c, " + axis().map(Field::term).orElse("0") + " AS t FROM " + source()
                    + " LIMIT " + SAMPLE_ROWS + ") AS sample";
            if (queries().rows(sql, row -> row.getBoolean(1)).get(0)) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }
}
