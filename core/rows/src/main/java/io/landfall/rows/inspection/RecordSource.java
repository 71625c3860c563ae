package io.landfall.rows.inspection;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.dbf.DbfFormat;
import io.landfall.format.json.JsonFields;
import io.landfall.format.json.JsonShape;
import io.landfall.format.record.RecordReader;
import io.landfall.format.text.TextCharset;
import io.landfall.format.xml.XmlShape;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.header.TextHead;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the records of an entry are, and which names they have. Those of nested objects are paths.
 *
 * @param quoted see {@link JsonFields#quoted}
 */
public record RecordSource(FileFormat format, Syntax syntax, List<String> names, List<String> quoted) {
    /** Whether a column has its name in the file even if it has no values. */
    boolean hasSchema() {
        return !hasFreeNames(format)
                || syntax.kind() == Syntax.Kind.ARRAYS
                || syntax.kind() == Syntax.Kind.HEADED_ARRAYS;
    }

    private static boolean hasFreeNames(FileFormat format) {
        return isJson(format) || format == FileFormat.XML || hasSections(format);
    }

    private static boolean hasSections(FileFormat format) {
        return format == FileFormat.BANK_EXCHANGE || format == FileFormat.LVM;
    }

    /** Release 1.1 read texts with sections as delimited text, and the contracts that it drafted for them still do. */
    static boolean readsSections(DatasetContract contract, FileFormat found) {
        return hasSections(found)
                && (contract.format() != FileFormat.CSV
                        || contract.columns().isEmpty()
                        || (found == FileFormat.BANK_EXCHANGE
                                && contract.columns().stream()
                                        .anyMatch(column -> column.source().equals("Сумма"))));
    }

    private static boolean isJson(FileFormat format) {
        return format == FileFormat.JSON_LINES || format == FileFormat.JSON_ARRAY;
    }

    /**
     * The place with the most names of the contract, or the largest one for a contract without columns. Empty for delimited text.
     *
     * @param recognised the format by the first bytes
     */
    public static Optional<RecordSource> find(
            Container container, int entry, FileFormat recognised, DatasetContract contract, Decisions decisions)
            throws IOException {
        boolean isLines = contract.format() == FileFormat.JSON_LINES;
        Syntax declared =
                Syntax.ofRecords(isJson(contract.format()) ? contract.place().orElse("") : "");
        if (recognised == FileFormat.CSV || (hasSections(recognised) && !readsSections(contract, recognised))) {
            // The first line may be a broken record.
            return isLines
                    ? Optional.of(at(container, entry, contract.format(), declared, contract))
                            .filter(lines -> !lines.names().isEmpty())
                    : Optional.empty();
        }
        if (!isJson(recognised)) {
            return Optional.of(at(
                    container,
                    entry,
                    recognised,
                    syntaxOf(container, entry, recognised, contract, decisions),
                    contract));
        }
        List<JsonShape.Candidate> candidates;
        try (InputStream in = TextCharset.json(container.open(entry))) {
            candidates = JsonShape.find(in);
        }
        ColumnNames names = new ColumnNames(contract);
        ToIntFunction<JsonShape.Candidate> known = each -> names.count(each.names())
                + (int) each.names().stream()
                        .filter(name -> isParent(name, contract))
                        .count();
        Optional<JsonShape.Candidate> best = candidates.stream()
                .max(Comparator.comparingInt(known)
                        .thenComparing(each -> each.syntax().equals(declared)));
        if (recognised == FileFormat.JSON_LINES && (isLines || best.isEmpty())) {
            RecordSource lines = at(container, entry, recognised, isLines ? declared : Syntax.ofRecords(""), contract);
            if (best.isEmpty() && lines.names().isEmpty()) {
                RecordSource oldMac =
                        at(container, entry, recognised, Syntax.ofText(Syntax.Kind.RECORDS, "\r"), contract);
                lines = oldMac.names().isEmpty() || !declared.place().isEmpty() ? lines : oldMac;
            }
            if (best.isEmpty()
                    ? isLines
                            || (!lines.names().isEmpty()
                                    && (declared.place().isEmpty() || names.count(lines.names()) > 0))
                    : !lines.names().isEmpty() && names.count(lines.names()) >= known.applyAsInt(best.get())) {
                return Optional.of(lines);
            }
        }
        boolean keepsDeclared = !isLines
                && (decisions.keepsDeclared()
                        || (!declared.place().isEmpty()
                                && best.filter(each -> known.applyAsInt(each) > 0)
                                        .isEmpty()));
        Syntax syntax =
                keepsDeclared ? declared : best.map(JsonShape.Candidate::syntax).orElse(declared);
        return Optional.of(at(
                container,
                entry,
                FileFormat.JSON_ARRAY,
                keepsDeclared || best.isEmpty() ? syntax : OtherLists.settle(best.get(), candidates, decisions),
                contract));
    }

    /** The charset of a DBF table or a measurement text, or the place of the rows in XML. */
    private static Syntax syntaxOf(
            Container container, int entry, FileFormat format, DatasetContract contract, Decisions decisions)
            throws IOException {
        if (format == FileFormat.DBF) {
            return Syntax.ofText(
                    Syntax.Kind.RECORDS,
                    TextHead.charset(
                            () -> DbfFormat.texts(container, entry),
                            DbfFormat.declaredCharset(container, entry),
                            contract.columns().stream().map(Column::source).toList(),
                            decisions));
        }
        if (format == FileFormat.LVM) {
            return Syntax.ofText(
                    Syntax.Kind.RECORDS,
                    TextHead.charset(
                            () -> container.open(entry),
                            CsvDialect.FIND_CHARSET,
                            contract.columns().stream().map(Column::source).toList(),
                            decisions));
        }
        if (format != FileFormat.XML) {
            return Syntax.ofRecords("");
        }
        List<JsonShape.Candidate> candidates = XmlShape.find(container, entry);
        ColumnNames names = new ColumnNames(contract);
        JsonShape.Candidate best = Collections.max(
                candidates,
                Comparator.<JsonShape.Candidate, Boolean>comparing(each -> contract.place()
                                .equals(Optional.of(each.syntax().place())))
                        .thenComparingInt(each -> names.count(each.names())));
        return OtherLists.settle(best, candidates, decisions);
    }

    private static RecordSource at(
            Container container, int entry, FileFormat format, Syntax syntax, DatasetContract contract)
            throws IOException {
        List<String> names = new ArrayList<>(syntax.names());
        DatasetContract bare = contract.writtenAs(
                format,
                Optional.of(syntax.place()).filter(place -> !place.isEmpty()),
                hasFreeNames(format) ? List.of() : contract.columns());
        JsonFields fields = new JsonFields();
        try (RecordReader reader = Formats.of(format).open(bare, container, entry, syntax)) {
            if (hasFreeNames(format)) {
                reader.read(fields);
                names.addAll(fields.names());
            } else {
                names.addAll(reader.fields());
                names.removeAll(reader.missing());
                names.addAll(reader.unexpected());
            }
        }
        if (format == FileFormat.BANK_EXCHANGE && contract.format() == format) {
            // Its names are fixed: a field that no document has is empty, and was not renamed.
            contract.columns().stream()
                    .filter(contract.reading()::hasField)
                    .map(Column::source)
                    .forEach(names::add);
        }
        Set<String> sources = contract.columns().stream().map(Column::source).collect(Collectors.toSet());
        return new RecordSource(
                format,
                syntax,
                names.stream()
                        .flatMap(name -> declaredFor(name, sources, contract))
                        .distinct()
                        .toList(),
                fields.quoted());
    }

    /** A column may take a whole object, or lie in an object that this file has only as null. */
    private static Stream<String> declaredFor(String name, Set<String> sources, DatasetContract contract) {
        List<String> owners = IntStream.rangeClosed(1, name.length())
                .filter(end -> end == name.length() || name.charAt(end) == '.')
                .mapToObj(end -> name.substring(0, end))
                .filter(sources::contains)
                .toList();
        return owners.isEmpty() && !isParent(name, contract) ? Stream.of(name) : owners.stream();
    }

    private static boolean isParent(String name, DatasetContract contract) {
        String prefix = name + ".";
        return contract.columns().stream().anyMatch(column -> column.source().startsWith(prefix));
    }
}
