package io.landfall.drafting.column;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.FoundTable;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.value.CleanNames;
import io.landfall.drafting.value.CleanNames.Heading;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.drafting.value.ColumnDraft.Values;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.drafting.value.ElapsedTimes;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Periods;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.HeaderHistory;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of all files of a draft. Those with the same normalised header are one, and so are likely renames. */
public final class DraftColumns {
    private static final int MAX_SYMBOLS = 20;

    private final Map<String, ColumnProfile> columns = new LinkedHashMap<>();
    private final Map<ColumnProfile, ColumnProfile> mergedInto = new HashMap<>();
    private final Map<String, ColumnProfile> byName = new HashMap<>();
    private final List<Integer> leftOut = new ArrayList<>();
    private final Questions questions;
    private final boolean hasSheets;
    private final int levels;
    private final List<HeaderHistory.File> heads;

    /** Merges the columns of some files, and decides how each file spells its values. The first file gives the order. */
    public DraftColumns(List<FileSample> files, Questions questions, Decisions decisions)
            throws UnreadableFileException {
        this.questions = questions;
        this.levels = files.stream().mapToInt(FileSample::levels).max().orElse(0);
        this.hasSheets = 2
                        * files.stream()
                                .filter(file -> file.tables().size() > 1
                                        && file.found().format().hasSheets())
                                .count()
                >= files.size();
        DraftHeaders headers = new DraftHeaders(files, questions);
        this.heads = headers.heads();
        DraftSpellings.decide(files, headers, decisions);
        files.forEach(file -> file.tables().forEach(table -> add(table.columns(), headers)));
        columns.forEach(headers::name);
        ElapsedTimes.settle(columns.values(), decisions);
    }

    private void add(List<ColumnProfile> profiles, DraftHeaders headers) {
        Set<ColumnProfile> absent = new HashSet<>(columns.values());
        boolean isFirst = columns.isEmpty();
        for (ColumnProfile profile : profiles) {
            ColumnProfile earlier = columns.putIfAbsent(headers.keyOf(profile), profile);
            mergedInto.put(profile, earlier == null ? profile : earlier);
            if (earlier != null) {
                earlier.absorb(profile);
                earlier.aliases.addAll(profile.aliases);
                absent.remove(earlier);
            } else if (!isFirst) {
                absent.add(profile);
            }
        }
        absent.forEach(ColumnProfile::addAbsence);
    }

    /** The field of a table that a column of the {@link #drafts} is read from. */
    public Optional<ColumnProfile> in(FileSample.Table table, String name) {
        ColumnProfile merged = byName.get(name);
        return table.columns().stream()
                .filter(column -> column.field >= 0 && Objects.equals(mergedInto.get(column), merged))
                .findFirst();
    }

    /** What all files have in a column of the {@link #drafts}. */
    public Optional<ColumnProfile> merged(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The column that a field is read into. */
    public Optional<String> nameOf(ColumnProfile field) {
        return byName.entrySet().stream()
                .filter(column -> column.getValue().equals(mergedInto.get(field)))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Whether there are numbers, of which none shows the decimal separator. */
    public boolean lacksDecimalSign() {
        List<ColumnProfile> numbers = ColumnTypes.ofKind(columns.values(), CellKind.NUMBER);
        return !numbers.isEmpty() && numbers.stream().allMatch(column -> column.decimal.isEmpty());
    }

    /** A dialect with the notation of most columns of numbers. */
    public CsvDialect withNotation(CsvDialect dialect) {
        List<ColumnProfile> numbers = ColumnTypes.ofKind(columns.values(), CellKind.NUMBER);
        List<String> signs = numbers.stream().map(column -> column.decimal).toList();
        boolean hasComma = Collections.frequency(signs, ",") > Collections.frequency(signs, ".");
        String other = hasComma ? "." : ",";
        char thousands = numbers.stream()
                .filter(column -> !column.decimal.equals(other))
                .flatMap(column -> column.separators.stream())
                .filter(sign -> (other + " ").indexOf(sign) >= 0)
                .findFirst()
                .orElse(CsvDialect.NONE);
        List<String> symbols = numbers.stream()
                .flatMap(column -> column.symbols.stream())
                .distinct()
                .filter(Charset.forName(dialect.charset()).newEncoder()::canEncode)
                .limit(MAX_SYMBOLS)
                .toList();
        return dialect.withValues(hasComma ? ',' : '.', thousands, symbols, List.of());
    }

    /** The columns, with the places that they have in the first table. Only the first time and the key are required. */
    public List<ColumnDraft> drafts(FoundTable first) throws UnreadableFileException {
        CleanNames names = new CleanNames();
        List<ColumnDraft> drafts = new ArrayList<>();
        Map<String, Long> headers = frequencies(HeaderKey::tidy);
        Map<String, Long> ends = frequencies(DraftColumns::lastStep);
        Set<String> taken = new HashSet<>(headers.keySet());
        columns.values().forEach(column -> taken.addAll(column.aliases));
        boolean hasTime = false;
        boolean hasKey = false;
        int position = 0;
        for (ColumnProfile column : columns.values()) {
            position = Math.max(position + 1, column.position);
            String header = HeaderKey.tidy(column.header);
            boolean hasHeader = first.dialect().header().present();
            if ((header.isEmpty() && column.count(Sign.VALUE) == 0)
                    || (!first.isGrid() && !header.equals(column.header) && headers.getOrDefault(header, 0L) > 1)) {
                leftOut.add(position);
                continue;
            }
            ColumnTypes.Decision decision = ColumnTypes.decide(column, first.format());
            String type = decision.type().logicalType();
            boolean isFilled = column.count(Sign.EMPTY) + column.count(Sign.MISSING_WORD) == 0;
            boolean isTime = !hasTime && (type.equals("date") || type.equals("timestamp"));
            boolean isKey = !hasKey && isFilled && decision.values() == Values.UNIQUE && ColumnTypes.isKey(column);
            hasTime |= isTime;
            hasKey |= isKey;
            boolean isUnclear = column.unpivot.isEmpty()
                    && first.isGrid()
                    && (!hasHeader
                            || header.isEmpty()
                            || headers.getOrDefault(header, 0L) > 1
                            || !header.equals(column.header));
            if (isUnclear && position > FileSample.MAX_COLUMNS) {
                throw new UnreadableFileException(
                        "too-many-columns", Message.of("reading.many-columns").with("max", FileSample.MAX_COLUMNS));
            }
            String called = !first.isGrid() && ends.getOrDefault(lastStep(header), 0L) == 1 ? lastStep(header) : header;
            String name = questions.name(names.column(called, position));
            byName.put(name, column);
            drafts.add(new ColumnDraft(
                    name,
                    header,
                    isUnclear ? position : 0,
                    unit(column, type.equals("string")),
                    decision.type(),
                    isKey || (isFilled && isTime),
                    decision.remark(),
                    isKey ? Values.KEY : decision.values(),
                    type.equals("string") ? List.of() : column.nullWords(),
                    isUnclear
                            ? List.of()
                            : Stream.concat(aliases(column.header, first, taken).stream(), column.aliases.stream())
                                    .distinct()
                                    .toList(),
                    column.unpivot,
                    type.equals("string") ? DraftTotals.fitnessAsCategory(column) : 0));
        }
        if (drafts.isEmpty()) {
            throw new UnreadableFileException("empty", Message.of("draft.no-rows"));
        }
        for (int level = 0; level < levels; level++) {
            drafts.add(withoutField(names.column("category", position + 1), "the group above the row", Values.GROUP));
        }
        if (hasSheets && first.dialect().header().present()) {
            drafts.add(withoutField(names.column("sheet", position + 1), "the name of the sheet", Values.SHEET));
        }
        return drafts;
    }

    /** That of the cells, or else of the header. A text keeps its unit in its cells. */
    static String unit(ColumnProfile column, boolean isText) {
        return Stream.concat(
                        Stream.of(
                                isText ? "" : column.numbers.unit(),
                                column.unit,
                                Heading.of(HeaderKey.tidy(column.header)).unit().strip()),
                        column.numbers.currencies().stream().filter(any -> !isText))
                .filter(unit -> !unit.isEmpty())
                .findFirst()
                .orElse("");
    }

    private ColumnDraft withoutField(String name, String remark, Values values) {
        return new ColumnDraft(
                questions.name(name),
                "",
                0,
                "",
                ColumnDraft.DeclaredType.of("string"),
                false,
                remark,
                values,
                List.of(),
                List.of(),
                "",
                0);
    }

    /** Other senders often leave out the name of the group above a header. Units and numbers name nothing by themselves. */
    private static List<String> aliases(String header, FoundTable table, Set<String> headers) {
        int field = table.names().indexOf(header);
        String own = field < 0 ? "" : table.ownNames().get(field);
        return own.matches("\\p{Lu}\\p{L}{3}.{0,60}")
                        && !headers.contains(HeaderKey.tidy(own))
                        && !Periods.isPeriod(own)
                ? List.of(own)
                : List.of();
    }

    private Map<String, Long> frequencies(UnaryOperator<String> part) {
        return columns.values().stream()
                .collect(Collectors.groupingBy(column -> part.apply(column.header), Collectors.counting()));
    }

    /** The end of a path in nested records. A dot before a space or a digit is part of a name. */
    private static String lastStep(String path) {
        return path.replaceFirst("^.*\\.(?=\\p{L}{2})", "");
    }

    /** The numbers of the fields that {@link #drafts} left out, since they have neither a name nor a value. */
    public List<Integer> leftOut() {
        return leftOut;
    }

    /** The {@link DraftHeaders#heads}, with the dates of their files, by name. */
    public List<HeaderHistory.File> heads(Map<String, LocalDate> dates) {
        return heads.stream()
                .map(head ->
                        new HeaderHistory.File(head.name(), Optional.ofNullable(dates.get(head.name())), head.fields()))
                .toList();
    }
}
