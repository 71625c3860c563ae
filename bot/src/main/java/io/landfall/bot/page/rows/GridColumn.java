package io.landfall.bot.page.rows;

import io.landfall.bot.page.picture.ShownRows;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.PublishedTable;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.totals.jdbc.Queries;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A column of the grid and of downloads.
 *
 * @param field what is compared and sorted
 * @param exact the term for what is stored, also under earlier types of the column
 * @param value the same for people: an instant is in the zone in which totals date it
 * @param shown the kind of that value
 * @param isFraction whether people read and type it in percent
 */
public record GridColumn(Field field, String exact, String value, Field.Kind shown, boolean isFraction) {
    static GridColumn text(String name, String title, String term) {
        return new GridColumn(new Field(name, title, Field.Kind.TEXT, term), term, term, Field.Kind.TEXT, false);
    }

    /** Those of the contract in its order, then computed ones. */
    static List<GridColumn> of(ShownRows rows) {
        DatasetContract contract = rows.table().rules().contract();
        return rows.fields().stream()
                .sorted(Comparator.comparingLong(field -> Integer.toUnsignedLong(contract.indexOf(field.name()))))
                .map(field -> of(rows.table(), field))
                .toList();
    }

    private static GridColumn of(PublishedTable table, Field field) {
        List<Field> stored = table.stored().stream()
                .filter(one -> one.name().equals(field.name()))
                .toList();
        if (stored.stream().anyMatch(one -> one.kind() != field.kind())) {
            String text = stored.stream()
                    .map(one -> one.term() + "::text")
                    .collect(Collectors.joining(", ", "coalesce(", ")"));
            return new GridColumn(field, text, text, Field.Kind.TEXT, false);
        }
        String exact = field.term().replaceFirst("::text$", ""); // a BOOLEAN keeps its type
        if (field.kind() != Field.Kind.INSTANT) {
            return new GridColumn(
                    field,
                    exact,
                    exact,
                    field.kind(),
                    table.rules().contract().reading().isFraction(field.name()));
        }
        ZoneId zone = table.rules().zoneOf(field.name());
        String local = "(" + exact + RowsDatabase.inZone(zone) + ")";
        String title = ZoneNames.titled(field.title(), zone);
        return new GridColumn(
                new Field(field.name(), title, Field.Kind.TIMESTAMP, local), exact, local, Field.Kind.TIMESTAMP, false);
    }

    /** The columns of rejected rows. Their cells have no types, so the row is one text. */
    static List<GridColumn> ofRejects(Queries queries, DatasetContract contract, Texts texts) throws SQLException {
        List<String> names = contract.columns().stream().map(Column::name).toList();
        // The table has the whole reason only in English.
        List<String> rules = texts.language().equals("en")
                ? List.of()
                : queries.rows(
                        "SELECT DISTINCT rule FROM landfall.rejects WHERE dataset = ? AND rule IS NOT NULL",
                        row -> row.getString(1),
                        contract.dataset());
        return List.of(
                text(
                        "column",
                        texts.get("grid.column"),
                        Conditions.reworded("column_name", names, contract::titleOf, "column_name")),
                text("value", texts.get("grid.value"), "value"),
                text("reason", texts.get("grid.reason"), Conditions.reworded("rule", rules, texts::rule, "reason")),
                text("record", texts.get("grid.record"), "record"));
    }

    public String name() {
        return field.name();
    }

    public String title() {
        return field.title();
    }

    /** Like {@link #value}, where all is written as text. A BOOLEAN would otherwise be t or f. */
    String written() {
        return shown == Field.Kind.TEXT ? value + "::text" : value;
    }

    /** A stored value in the reader's notation. */
    String spelled(String stored, Texts texts) {
        return shown == Field.Kind.TEXT ? stored : texts.cell(stored, isFraction);
    }

    /** The reverse of {@link #spelled}. */
    String stored(String typed, Texts texts) {
        String plain = TypedValue.stored(field.kind(), isFraction ? typed.replace("%", "") : typed, texts.language());
        return isFraction && plain.matches("-?\\d*\\.?\\d+")
                ? new BigDecimal(plain).movePointLeft(2).toPlainString()
                : plain;
    }
}
