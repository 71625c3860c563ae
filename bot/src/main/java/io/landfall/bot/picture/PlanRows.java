package io.landfall.bot.picture;

import io.landfall.bot.totals.Field;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.PlanTotals;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of a plan in PostgreSQL, with the same parts of each number as in the table {@code summed_rows} of reports. */
final class PlanRows implements PlanTotals.Terms {
    private static final String SENDER = "(SELECT jsonb_object_agg(p._file, coalesce(?::jsonb ->> p.value, p.value))"
            + " FROM landfall.parameters p WHERE p.name = '" + Senders.PARAMETER + "') ->> _file::text";
    private static final String REPLACED_ON = """
            CASE WHEN as_of IS NULL THEN DATE '%s' ELSE (%s(as_of) FILTER (WHERE value# IS NOT NULL) OVER (
              PARTITION BY sender, unit_no# ORDER BY as_of %s NULLS LAST GROUPS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING))::date END""";
    private static final String NEXT_DAY = REPLACED_ON.formatted(PlanTotals.NEVER_LAST, "min", "DESC");
    private static final String PREVIOUS_DAY = REPLACED_ON.formatted(PlanTotals.NEVER_LAST, "max", "ASC");

    private final ShownRows rows;
    private final ReportPlan plan;
    private final TotalRules rules;
    private final String condition;
    private final List<String> columns;
    private final List<String> keys;
    private final List<UnitTotals> units = new ArrayList<>();
    private final List<String> withoutTotal = new ArrayList<>();

    /** Finds the units of the rows that meet a condition. */
    PlanRows(ShownRows rows, ReportPlan plan, String condition) throws SQLException {
        this.rows = rows;
        this.plan = plan;
        this.rules = rows.table().rules();
        this.condition = rows.files().condition() + " AND " + condition;
        this.keys = Stream.concat(plan.groups().stream(), plan.filter().map(ReportPlan.Filter::column).stream())
                .toList();
        this.columns = PlanTotals.columns(plan);
        for (String column : columns) {
            Measure measure = rules.measure(column);
            List<Map.Entry<String, BigDecimal>> sums = rows.table().sumsByUnit(measure, this.condition);
            units.add(rules.units(sums));
            if (sums.size() > UnitTotals.MAX_UNITS) {
                withoutTotal.add(column);
            }
        }
    }

    /** As in reports: in the zone of its column. */
    static String time(ShownRows rows) {
        return rows.table().time(ReportPlan.timeOf(rows.contract())).orElse("NULL::timestamp");
    }

    /** To follow {@code FROM}; it takes the {@link #arguments}. */
    String sql() {
        StringBuilder read = new StringBuilder(SENDER + " AS sender, " + time(rows) + " AS t, "
                + rows.table().time(rules.time()).orElse("NULL::timestamp") + " AS as_of");
        StringBuilder derived = new StringBuilder();
        for (int n = 0; n < keys.size(); n++) {
            String term =
                    ShownRows.named(rows.fields(), keys.get(n)).map(Field::term).orElse("NULL");
            read.append(", nullif(" + term + "::text, '') AS category" + n);
        }
        for (int i = 0; i < columns.size(); i++) {
            Measure measure = rules.measure(columns.get(i));
            String value = rows.table()
                    .number(measure.column())
                    .filter(any -> !withoutTotal.contains(measure.column()))
                    .orElse("NULL::numeric");
            String weight = measure.weight()
                    .map(column -> rows.table().number(column).orElse("0"))
                    .orElse("1");
            String unit = units.get(i).isMixed()
                    ? "(?::jsonb ->> (" + rows.table().unit(measure).orElseThrow() + "))::int"
                    : "0";
            read.append(
                    ", %2$s AS value%1$s, %3$s AS factor%1$s, %4$s AS unit_no%1$s".formatted(i, value, weight, unit));
            derived.append(
                    (", value# * factor# AS weighted#, CASE WHEN value# IS NOT NULL THEN factor# END AS weight#, "
                                    + replacedOn(measure, units.get(i))
                                    + " AS replaced_on#")
                            .replace("#", Integer.toString(i)));
        }
        return "(SELECT *%s FROM (SELECT %s FROM %s WHERE %s) AS chosen) AS numbers"
                .formatted(derived, read, rows.table().name(), condition);
    }

    /** Lines of a form may have rules of their own. */
    private String replacedOn(Measure measure, UnitTotals found) {
        StringBuilder cases = new StringBuilder();
        for (int i = 0; rules.form().isPresent() && i < found.parts().size(); i++) {
            String line = found.parts().get(i).spellings().get(0);
            String when = " WHEN " + (found.isMixed() ? i + 1 : 0) + " THEN ";
            if (rules.neverAdds(line)) {
                cases.append(when + "DATE '" + PlanTotals.NEVER_LAST + "'");
            } else if (rules.takesLast(measure, line) && !rules.takesOneTime(measure)) {
                cases.append(when + NEXT_DAY);
            } else if (rules.takesFirst(measure, line) && !rules.takesOneTime(measure)) {
                cases.append(when + PREVIOUS_DAY);
            }
        }
        String usual = switch (measure.summary()) {
            case FIRST -> PREVIOUS_DAY;
            case LAST -> NEXT_DAY;
            case SUM, MEAN, NONE -> "NULL::date";
        };
        return cases.isEmpty() ? usual : "CASE unit_no#" + cases + " ELSE " + usual + " END";
    }

    /** Today's name of each sender, and the number of each unit by its spellings. */
    List<String> arguments() {
        Map<String, String> senders = new HashMap<>();
        rules.contract()
                .senders()
                .all()
                .forEach(sender -> sender.allNames().forEach(name -> senders.put(name, sender.name())));
        List<String> arguments = new ArrayList<>(List.of(Json.text(senders)));
        for (UnitTotals found : units) {
            if (found.isMixed()) {
                Map<String, Integer> numbers = new HashMap<>();
                for (UnitTotals.Part part : found.parts()) {
                    part.spellings()
                            .forEach(spelling ->
                                    numbers.put(spelling, found.parts().indexOf(part) + 1));
                }
                arguments.add(Json.text(numbers));
            }
        }
        return arguments;
    }

    /** The names of a line's units; empty unless a number has several. */
    String unit(String key) {
        List<Integer> numbers = PlanTotals.unitNumbers(key);
        return IntStream.range(0, numbers.size())
                .filter(i -> numbers.get(i) > 0)
                .mapToObj(
                        i -> units.get(i).parts().get(numbers.get(i) - 1).unit().in(plan.language()))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    List<Message> warnings() {
        return withoutTotal.stream()
                .map(column -> Message.of("totals.many-units")
                        .with("column", rules.contract().titleOf(column))
                        .with("max", UnitTotals.MAX_UNITS))
                .toList();
    }

    @Override
    public String key(String group) {
        if (ReportPlan.TIMES.contains(group)) {
            return period(group, "t");
        }
        return group.equals(ReportPlan.SENDER) ? "sender" : "category" + keys.indexOf(group);
    }

    @Override
    public String period(String group, String day) {
        return "date_trunc('" + group.substring(1) + "', " + day + "::timestamp)::date";
    }

    @Override
    public String number(String column, String part) {
        return part + columns.indexOf(column);
    }

    @Override
    public String text(String hex) {
        return "convert_from(decode('" + hex + "', 'hex'), 'UTF8')";
    }
}
