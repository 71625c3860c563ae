package io.landfall.rows.sql.formula;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Node;
import io.landfall.rows.sql.recording.Terms;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The time zone in which a formula sees the day and the hour of an instant. The engine stays in UTC, which contracts' SQL relies on. */
record Zone(ZoneId id) {
    /** For {@link Scope#zones}. The columns of other datasets are {@code dataset/column}. */
    static Map<String, String> ofColumns(DatasetContract contract, Map<String, DatasetContract> others) {
        Map<String, String> zones = new HashMap<>();
        add("", contract, zones);
        contract.evaluation().datasets().stream()
                .flatMap(dataset -> Stream.ofNullable(others.get(dataset)))
                .forEach(other -> add(other.dataset() + "/", other, zones));
        return zones;
    }

    private static void add(String prefix, DatasetContract contract, Map<String, String> zones) {
        for (Column column : contract.columns()) {
            if (column.type() instanceof ColumnType.Timestamp time
                    && !time.zone().isEmpty()) {
                zones.put(prefix + column.name(), time.zone());
            }
        }
    }

    static Zone ofColumn(Scope scope, String column) {
        return new Zone(ZoneId.of(scope.zones().getOrDefault(column, "UTC")).normalized());
    }

    /** That of the first column with a zone that some parts read; else UTC. */
    static Zone of(Scope scope, List<Node> nodes) {
        return ofColumn(
                scope,
                nodes.stream()
                        .flatMap(node -> columns(scope, node))
                        .filter(scope.zones()::containsKey)
                        .findFirst()
                        .orElse(""));
    }

    private static Stream<String> columns(Scope scope, Node node) {
        return switch (node.kind()) {
            case NAME -> scope.names().only(node.text()).stream();
            case DATASET ->
                Stream.ofNullable(scope.others().get(node.text()))
                        .flatMap(names -> names.only(node.part(0).text()).stream())
                        .map(name -> node.text() + "/" + name);
            case NUMBER, TEXT, WORD, SIGN -> node.parts().stream().flatMap(part -> columns(scope, part));
        };
    }

    /** An instant as local time; other terms stay. */
    Term local(Term term) {
        return term.is(Term.INSTANT) ? converted(term, "TIMESTAMP", 1) : term;
    }

    /** A date or local time as an instant, if it meets one; other terms stay. */
    Term beside(Term term, Term other) {
        return other.is(Term.INSTANT) && (term.is("DATE") || term.is("TIMESTAMP"))
                ? converted(term.as("TIMESTAMP"), Term.INSTANT, -1)
                : term;
    }

    /** The engine knows zones only by their names. */
    private Term converted(Term term, String type, int sign) {
        return new Term(
                id instanceof ZoneOffset offset
                        ? "(" + term.as(type).sql() + " + to_seconds(" + sign * offset.getTotalSeconds() + "))"
                        : "timezone(" + Terms.text(id.getId()) + ", " + term.sql() + ")",
                type);
    }
}
