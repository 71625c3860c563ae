package io.landfall.engine.draft;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.engine.draft.CleanNames.Heading;
import io.landfall.engine.draft.ColumnDraft.Values;
import io.landfall.engine.draft.ColumnProfile.Sign;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.header.CrossTable;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.HeaderKey;
import io.landfall.engine.layout.spelling.DayOrder;
import io.landfall.engine.layout.spelling.DecimalSign;
import io.landfall.engine.value.Periods;
import io.landfall.engine.value.TotalLabel;
import io.landfall.format.record.CellType;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of all files of a draft. Those with the same normalised header are one. */
final class DraftColumns {
    private static final int MAX_COLUMNS = 5_000;
    private static final int MAX_SYMBOLS = 20;
    private static final int MIN_PERIODS = 3;
    private static final int MIN_EXAMINED = 200;

    /** Cells of a file that are all examined; fewer of a workbook, whose types say more. */
    private static final int EXAMINED_CELLS = 1_000_000;

    private final Map<String, ColumnProfile> columns = new LinkedHashMap<>();
    private final List<Integer> leftOut = new ArrayList<>();
    private final Questions questions;
    private Optional<Boolean> unpivots = Optional.empty();
    private boolean hasSheets;

    DraftColumns(Questions questions) {
        this.questions = questions;
    }

    /** Adds a further sheet of a workbook. */
    void addSheet(FoundTable table, Decisions decisions) throws IOException {
        hasSheets = true;
        add(table, decisions);
    }

    void add(FoundTable table, Decisions decisions) throws IOException {
        List<String> names = table.names();
        if (names.isEmpty()) {
            throw new UnreadableFileException("empty", Message.of("draft.no-rows"));
        }
        if (names.size() > MAX_COLUMNS) {
            throw new UnreadableFileException(
                    "too-many-columns", Message.of("reading.many-columns").with("max", MAX_COLUMNS));
        }
        List<ColumnProfile> profiles = profiles(table);
        decideSpellings(profiles, table.dialect().delimiter() != ';', decisions);
        Map<String, Integer> seen = new HashMap<>();
        Set<ColumnProfile> absent = new HashSet<>(columns.values());
        boolean isFirst = columns.isEmpty();
        for (ColumnProfile profile : profiles) {
            String key = HeaderKey.of(profile.header) + " " + profile.unpivot;
            ColumnProfile earlier = columns.putIfAbsent(key + " " + seen.merge(key, 1, Integer::sum), profile);
            if (earlier != null) {
                earlier.absorb(profile);
                absent.remove(earlier);
            } else if (!isFirst) {
                absent.add(profile);
            }
        }
        absent.forEach(column -> column.add(""));
    }

    private List<ColumnProfile> profiles(FoundTable table) throws IOException {
        List<String> names = table.names();
        int examined = EXAMINED_CELLS / (table.format().hasSheets() ? 20 : 1) / names.size();
        ColumnProfile[] ofField = new ColumnProfile[names.size()];
        for (int field = 0; field < ofField.length; field++) {
            ofField[field] =
                    new ColumnProfile(names.get(field), table.units().get(field), Math.max(MIN_EXAMINED, examined));
            ofField[field].position =
                    table.positions().isEmpty() ? field + 1 : table.positions().get(field);
        }
        List<ColumnProfile> profiles = new ArrayList<>(List.of(ofField));
        List<Integer> periods = table.isGrid() ? CrossTable.periods(names) : List.of();
        if (unpivots(periods.stream().map(names::get).toList())) {
            unpivot(periods, ofField, profiles);
        }
        table.rows().read(row -> {
            int fields = row.misquoted() || row.extent() > names.size() ? 0 : names.size();
            for (int field = 0; field < fields; field++) {
                ofField[field].add(row, field);
            }
            return true;
        });
        boolean typesNumbers = profiles.stream()
                .anyMatch(column -> column.cells.has(CellType.NUMBER) || column.cells.has(CellType.DATE));
        profiles.forEach(column -> column.isHeldAsText = column.cells.isAll(CellType.TEXT)
                && (typesNumbers || (column.lengths.cardinality() == 1 && column.lengths.length() > 4)));
        return profiles;
    }

    /** The first table decides. */
    private boolean unpivots(List<String> periods) {
        if (unpivots.isEmpty()) {
            unpivots = Optional.of(periods.size() >= MIN_PERIODS
                    && questions.choose(
                                    Message.of("sheet.cross").with("names", Phrases.first(periods, MIN_PERIODS)),
                                    List.of(Message.of("sheet.cross.keep"), Message.of("sheet.cross.rows")),
                                    0)
                            == 1);
        }
        return unpivots.get();
    }

    /** Puts two columns in place of the periods and their totals. */
    private static void unpivot(List<Integer> periods, ColumnProfile[] ofField, List<ColumnProfile> profiles) {
        ColumnProfile period = new ColumnProfile("period", "", EXAMINED_CELLS);
        ColumnProfile value = new ColumnProfile("value", "", EXAMINED_CELLS);
        boolean areDays = periods.stream()
                .allMatch(field -> Periods.firstDay(ofField[field].header).isPresent());
        for (int field : periods) {
            String header = ofField[field].header;
            period.add(areDays ? Periods.firstDay(header).orElseThrow().toString() : header);
            ofField[field] = value;
        }
        profiles.removeIf(column -> Periods.isPeriod(column.header) || TotalLabel.of(column.header) == TotalLabel.SURE);
        for (ColumnProfile column : List.of(period, value)) {
            column.unpivot = column.header;
            profiles.add(column);
        }
    }

    private static void decideSpellings(List<ColumnProfile> profiles, boolean prefersPoint, Decisions decisions)
            throws UnreadableFileException {
        List<ColumnProfile> numbers = ofKind(profiles, CellKind.NUMBER);
        List<ColumnProfile> times = ofKind(profiles, CellKind.TIME);
        DecimalSign signs =
                new DecimalSign(numbers.stream().map(column -> column.numbers).toList(), prefersPoint, "", decisions);
        DayOrder orders =
                new DayOrder(times.stream().map(column -> column.times).toList(), "", decisions);
        for (ColumnProfile column : numbers) {
            column.decimal = signs.of(column.numbers, column.header, "");
        }
        for (ColumnProfile column : times) {
            column.order =
                    orders.of(column.times, column.header, Optional.empty()).orElse(DateOrder.DMY);
        }
    }

    private static List<ColumnProfile> ofKind(Collection<ColumnProfile> profiles, CellKind kind) {
        return profiles.stream()
                .filter(column -> ColumnTypes.kind(column) == kind)
                .toList();
    }

    /** Whether there are numbers, of which none shows the decimal separator. */
    boolean lacksDecimalSign() {
        List<ColumnProfile> numbers = ofKind(columns.values(), CellKind.NUMBER);
        return !numbers.isEmpty() && numbers.stream().allMatch(column -> column.decimal.isEmpty());
    }

    /** A dialect with the notation of most columns of numbers. */
    CsvDialect withNotation(CsvDialect dialect) {
        List<ColumnProfile> numbers = ofKind(columns.values(), CellKind.NUMBER);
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
    List<ColumnDraft> drafts(FoundTable first) throws UnreadableFileException {
        CleanNames names = new CleanNames();
        List<ColumnDraft> drafts = new ArrayList<>();
        Map<String, Long> headers = frequencies(HeaderKey::tidy);
        Map<String, Long> ends = frequencies(DraftColumns::lastStep);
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
            String called = !first.isGrid() && ends.getOrDefault(lastStep(header), 0L) == 1 ? lastStep(header) : header;
            drafts.add(new ColumnDraft(
                    questions.name(names.column(called, position)),
                    header,
                    isUnclear ? position : 0,
                    Stream.concat(
                                    Stream.of(
                                            column.unit,
                                            Heading.of(header).unit().strip()),
                                    column.numbers.currencies().stream().filter(any -> !type.equals("string")))
                            .filter(unit -> !unit.isEmpty())
                            .findFirst()
                            .orElse(""),
                    decision.type(),
                    isKey || (isFilled && isTime),
                    decision.remark(),
                    isKey ? Values.KEY : decision.values(),
                    type.equals("string") ? List.of() : List.copyOf(column.missingWords),
                    isUnclear ? List.of() : aliases(column.header, first, headers.keySet()),
                    column.unpivot,
                    type.equals("string") ? DraftTotals.fitnessAsCategory(column) : 0));
        }
        if (drafts.isEmpty()) {
            throw new UnreadableFileException("empty", Message.of("draft.no-rows"));
        }
        if (hasSheets && first.dialect().header().present()) {
            drafts.add(new ColumnDraft(
                    questions.name(names.column("sheet", position + 1)),
                    "",
                    0,
                    "",
                    ColumnDraft.DeclaredType.of("string"),
                    false,
                    "the name of the sheet",
                    Values.SHEET,
                    List.of(),
                    List.of(),
                    "",
                    0));
        }
        return drafts;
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
    List<Integer> leftOut() {
        return leftOut;
    }
}
