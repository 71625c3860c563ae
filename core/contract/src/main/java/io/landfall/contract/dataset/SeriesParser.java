package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.series.SeriesRules.KeyScope;
import io.landfall.contract.internal.series.SeriesRules.Kind;
import java.util.List;
import java.util.Optional;

/** Parses {@code landfall.series}, and checks it against the rest of the contract. */
final class SeriesParser {
    private static final String NEEDS_TIME = "needs a column of the files that dates the rows: a date or timestamp";

    private final ContractDocument document;
    private final ContractProblems problems;
    private final CustomProperties properties;
    private final JsonPointer place;

    SeriesParser(ContractDocument document, ContractProblems problems, CustomProperties properties) {
        this.document = document;
        this.problems = problems;
        this.properties = properties;
        this.place = properties.value(SeriesRules.PROPERTY);
    }

    boolean isSnapshots() {
        return !document.at(place).isMissingNode() && kind() == Kind.SNAPSHOTS;
    }

    /** The name of the column that takes the date of the file. */
    Optional<String> dateColumn() {
        return document.text(at("dateColumn"));
    }

    /** The column that dates the rows unless another is declared. Only in snapshots does the date of the file come first. */
    Optional<String> defaultTime(List<Column> columns) {
        return dateColumn()
                .flatMap(own -> kind() == Kind.SNAPSHOTS
                        ? Optional.of(own)
                        : times(columns).stream()
                                .filter(name -> !name.equals(own))
                                .findFirst());
    }

    /** The rules, given the column that dates the rows. */
    Optional<SeriesRules> read(List<Column> columns, FileRules rules, Optional<String> time, ReadingRules.Mode mode) {
        if (document.at(place).isMissingNode()) {
            return Optional.empty();
        }
        SeriesRules series = new SeriesRules(
                kind(),
                document.at(at("complete")).asBoolean(),
                document.choice(at("keyScope"), kind().defaultScope()),
                document.choice(at("date"), DateSource.MODIFIED),
                dateColumn(),
                document.text(at("dateOrder")).map(any -> document.choice(at("dateOrder"), SeriesRules.NameOrder.DMY)));
        checkKind(series, !rules.keys().isEmpty(), time);
        checkDate(series, times(columns), mode);
        checkOlderProperties(rules);
        return Optional.of(series);
    }

    private void checkKind(SeriesRules series, boolean hasKey, Optional<String> time) {
        if (series.complete() && series.kind() != Kind.OVERLAPPING) {
            problems.value(at("complete"), "is supported for kind: overlapping only; leave it out");
        } else if (series.complete() && (time.isEmpty() || time.equals(series.dateColumn()))) {
            problems.value(at("complete"), NEEDS_TIME);
        }
        if (series.kind() == Kind.OVERLAPPING && !series.complete() && !hasKey) {
            problems.value(
                    place,
                    "overlapping needs a key (columns with primaryKey: true), or {kind: overlapping, complete: true}"
                            + " if each file has all rows from its first date to its last");
        }
        if (series.kind() == Kind.CUMULATIVE && time.isPresent() && time.equals(series.dateColumn())) {
            problems.value(
                    at("dateColumn"),
                    "can't date the rows of a cumulative series, since no file would cover another;"
                            + " for running totals without dates of their own use kind: snapshots");
        }
        if (series.keyScope() == KeyScope.YEAR && time.isEmpty()) {
            problems.value(at("keyScope"), "'year' " + NEEDS_TIME);
        }
    }

    private void checkDate(SeriesRules series, List<String> times, ReadingRules.Mode mode) {
        if (series.date() == DateSource.ROWS && times.isEmpty()) {
            problems.value(at("date"), "'rows' " + NEEDS_TIME);
        }
        if ((series.date() == DateSource.TITLE || series.date() == DateSource.SHEET) && mode != ReadingRules.Mode.ASK) {
            problems.value(at("date"), "needs " + ReadingRulesParser.READING + ": ask, which finds titles and sheets");
        }
        series.dateColumn().ifPresent(name -> {
            if (series.date() == DateSource.ROWS) {
                problems.value(
                        at("dateColumn"), "is of no use with date: rows, since the rows have the date; leave it out");
            } else if (!times.contains(name)) {
                problems.value(
                        at("dateColumn"),
                        MessageExcerpt.quoted(name)
                                + " must be a column of the schema with logicalType date or timestamp"
                                + NearestName.hint(name, times));
            }
        });
    }

    private void checkOlderProperties(FileRules rules) {
        String contradicts =
                "contradicts " + SeriesRules.PROPERTY + ", which decides what rows count; leave one of them out";
        JsonPointer sameKey = properties.value("landfall.publish").appendProperty("sameKey");
        if (document.text(sameKey).isPresent()) {
            problems.value(sameKey, contradicts);
        }
        if (!rules.delivery().isEmpty()) {
            problems.value(properties.value("landfall.delivery"), "landfall.delivery " + contradicts);
        }
        JsonPointer duplicates = properties.value("landfall.duplicates");
        if (document.text(duplicates).equals(Optional.of("store"))) {
            problems.value(duplicates, "'store' " + contradicts);
        }
    }

    private Kind kind() {
        return document.choice(document.at(place).isObject() ? at("kind") : place, Kind.ADDITIONS);
    }

    private JsonPointer at(String key) {
        return place.appendProperty(key);
    }

    private static List<String> times(List<Column> columns) {
        return columns.stream()
                .filter(column -> column.type().hasDate())
                .map(Column::name)
                .toList();
    }
}
