package io.landfall.drafting.sample;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Periods;
import io.landfall.format.value.TotalLabel;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.CrossTable;
import io.landfall.reading.layout.GuessedSheets;
import io.landfall.reading.layout.UnreadValues;
import io.landfall.reading.mark.MarkedSheets;
import io.landfall.reading.row.HeaderKey;
import io.landfall.rows.inspection.ZipContent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a draft has read of one file: the headers of its tables, what their values are like, and some rows. */
public final class FileSample {
    public static final int MAX_COLUMNS = 5_000;
    private static final int MAX_MEMBERS = 100;
    private static final int KEPT_CHARACTERS = 2 << 20;

    /** A Cyrillic letter has two bytes. */
    private static final int KEPT_BYTES = 2 * KEPT_CHARACTERS;

    private static final int MIN_EXAMINED = 200;
    private static final int MIN_EXAMINED_OF_SAMPLE = 10;

    private final SourceFile file;
    private final String charset;
    private final SampleSize size;
    private final boolean unpivots;
    private final List<Mark> marks;
    private final List<Table> tables = new ArrayList<>();
    private final List<Row> firstRows = new ArrayList<>();
    private final List<Question> assumed = new ArrayList<>();
    private final List<DraftCompanion> companions;

    private final Map<Boolean, Optional<LocalDate>> exactDates = new HashMap<>();
    private final String series;
    private final List<FileSample> sections = new ArrayList<>();
    private Optional<FoundSections.Head> section = Optional.empty();
    private int levels;

    /** Whether the unusual rows of a {@link ShortText} are enough to change the kind of a column. */
    private boolean hasCloseKind;

    /** The table whose header it has got. */
    private Optional<FoundTable> firstPart = Optional.empty();

    /** Its table with the header that stands among its rows. */
    private final Optional<FoundTable> sorted;

    private Optional<DateOrder> order = Optional.empty();
    private Optional<LocalDate> dateOfPath;

    /** Present if only a {@link ShortText} was examined of a text whose rows would all have been kept. */
    private Optional<Grid> allRows = Optional.empty();

    /** One table; a workbook may have several alike. */
    public record Table(FoundTable found, List<ColumnProfile> columns, Excerpt rows) {}

    private FileSample(
            SourceFile file,
            String charset,
            SampleSize size,
            List<Mark> marks,
            Decisions.Asker asker,
            boolean unpivots,
            Optional<FoundTable> like,
            Optional<FoundTable> sorted)
            throws IOException {
        this.sorted = sorted;
        this.file = file;
        this.charset = charset;
        this.size = size;
        this.marks = marks;
        this.unpivots = unpivots;
        Decisions decisions = new Decisions(Map.of(), question -> {
                    assumed.add(question);
                    return asker.ask(question);
                })
                .marked(marks);
        List<FoundSections.Found> found = List.of();
        try (Container container = Container.open(file.original(), ContentLimits.DEFAULT)) {
            int entry = largestTable(container, marks);
            FileFormat format = Formats.recognise(container, entry);
            Formats.refuseForDraft(container, entry);
            Optional<FoundTable.Opened> known =
                    like.isPresent() && format == FileFormat.CSV && container.kind() == Container.Kind.PLAIN
                            ? like.get().againIn(container, size, decisions)
                            : Optional.empty();
            if (format.hasSheets() && marks.isEmpty()) {
                found = FoundSections.of(format, Formats.book(format, container, entry));
            }
            if (known.isPresent()) {
                add(known.get(), container);
            } else if (!found.isEmpty()) {
                add(found.get(0));
            } else if (format.hasSheets()) {
                List<Sheet> sheets = GuessedSheets.of(Formats.book(format, container, entry), decisions);
                for (Sheet sheet : sheets) {
                    add(FoundTable.of(format, sheet, size.amongSheets(sheets.size()), decisions));
                }
            } else {
                add(FoundTable.of(container, entry, FileKind.of(file.name()), charset, size, decisions), container);
                addChannels(container, entry, decisions);
            }
            companions = DraftCompanion.of(
                    file.original(), container, found().dialect().charset());
        }
        dateOfPath = findDateOfPath();
        series = FileDates.withoutPeriods(file.name());
        for (FoundSections.Found each : found) {
            sections.add(sections.isEmpty() ? this : new FileSample(this, each));
        }
    }

    /** A further section of a form. */
    private FileSample(FileSample first, FoundSections.Found found) throws IOException {
        file = first.file;
        charset = first.charset;
        size = first.size;
        marks = first.marks;
        unpivots = false;
        sorted = Optional.empty();
        companions = first.companions;
        series = first.series;
        dateOfPath = first.dateOfPath;
        add(found);
    }

    /** Reads a file with the likeliest answer to each question. */
    public static FileSample read(SourceFile file, String charset, SampleSize size, List<Mark> marks)
            throws IOException {
        return new FileSample(
                        file, charset, size, marks, DraftAsker::likeliest, false, Optional.empty(), Optional.empty())
                .orWider();
    }

    private FileSample orWider() throws IOException {
        return hasCloseKind && !size.equals(size.wider()) ? read(file, charset, size.wider(), marks) : this;
    }

    /** Reads a file that is likely to have the first line of this one. */
    public FileSample alike(SourceFile other) throws IOException {
        return new FileSample(
                        other,
                        charset,
                        size,
                        marks,
                        DraftAsker::likeliest,
                        false,
                        Optional.of(found())
                                .filter(table -> assumed.isEmpty()
                                        && marks.isEmpty()
                                        && charset.equals(CsvDialect.FIND_CHARSET)
                                        && table.hasPlainHeader()),
                        Optional.empty())
                .orWider();
    }

    /** Asks the questions of this file, and reads it again if an answer is not the assumed one. */
    public FileSample answered(Decisions.Asker asker, boolean intoRows) throws IOException {
        boolean isSame = !intoRows;
        for (int i = 0; isSame && i < assumed.size(); i++) {
            isSame = asker.ask(assumed.get(i)).equals(DraftAsker.likeliest(assumed.get(i)));
        }
        if (isSame) {
            return this;
        }
        FileSample again =
                new FileSample(file, charset, size, marks, asker, intoRows, Optional.empty(), sorted).inOrder(order);
        firstPart.filter(any -> !again.hasOwnHeader()).ifPresent(again::namedLike);
        return again;
    }

    /** Gives its only table, which has no header, that of another one with as many fields. */
    void namedLike(FoundTable first) {
        Table table = tables.get(0);
        table.columns().forEach(column -> column.header = first.names().get(column.field));
        tables.set(0, new Table(first, table.columns(), table.rows()));
        firstPart = Optional.of(first);
    }

    /** Reads its only table again with the names that one of its lines has, so that this line gives no values. */
    FileSample namedBy(Row header, FoundTable like) throws IOException {
        return new FileSample(
                file,
                charset,
                size,
                marks,
                DraftAsker::likeliest,
                false,
                Optional.empty(),
                Optional.of(found().namedBy(header, like)));
    }

    public boolean hasOwnHeader() {
        return firstPart.isEmpty()
                && sorted.isEmpty()
                && found().dialect().header().present();
    }

    /** The same tables with more rows, if the file has more and reads in the same way. */
    public List<Table> withMoreRows() throws IOException {
        if (isWhole()) {
            return tables;
        }
        List<Table> more;
        try {
            more = read(file, charset, SampleSize.COMPARED, marks).tables;
        } catch (UnreadableFileException e) {
            return tables; // landing reports what is wrong with the rest
        }
        List<Table> longer = new ArrayList<>(tables);
        for (int i = 0; i < Math.min(more.size(), tables.size()); i++) {
            Table table = tables.get(i);
            if (more.get(i).found().names().equals(table.found().names())) {
                longer.set(
                        i, new Table(table.found(), table.columns(), more.get(i).rows()));
            }
        }
        return longer;
    }

    /** A recorder may write each rate or sensor to a file of its own. Adds those of a zip that have the same time and other channels. */
    private void addChannels(Container container, int first, Decisions decisions) throws IOException {
        List<Container.Entry> entries = MarkedSheets.entries(ZipContent.likelyTables(container.entries()), marks);
        Optional<TimeField> time = entries.size() < 2
                ? Optional.empty()
                : FoundRun.of(tables.get(0)).flatMap(FoundRun::time);
        if (time.isEmpty()) {
            return;
        }
        Set<String> known = new HashSet<>(found().names());
        for (Container.Entry entry : entries.subList(0, Math.min(entries.size(), MAX_MEMBERS))) {
            if (entry.number() != first) {
                Optional<FoundTable.Opened> member = member(container, entry, decisions);
                List<String> names =
                        member.map(opened -> opened.table().names()).orElse(List.of());
                if (names.contains(time.get().column().header) && known.addAll(names)) {
                    add(member.orElseThrow());
                }
            }
        }
    }

    private Optional<FoundTable.Opened> member(Container container, Container.Entry entry, Decisions decisions)
            throws IOException {
        try {
            return Formats.recognise(container, entry.number()) == found().format()
                    ? Optional.of(FoundTable.of(
                            container, entry.number(), FileKind.of(file.name()), charset, size, decisions))
                    : Optional.empty();
        } catch (UnreadableFileException e) {
            return Optional.empty(); // landing names the files of a zip that it can't read
        }
    }

    /** Of a zip, the likely table with the most bytes at its start. */
    static int largestTable(Container container, List<Mark> marks) throws IOException {
        List<Container.Entry> entries = MarkedSheets.entries(ZipContent.likelyTables(container.entries()), marks);
        if (entries.isEmpty()) {
            throw new UnreadableFileException("no-entries", Message.of("zip.empty"));
        }
        int best = entries.get(0).number();
        long most = -1;
        for (Container.Entry entry :
                entries.subList(0, entries.size() == 1 ? 0 : Math.min(entries.size(), MAX_MEMBERS))) {
            if (FileKind.isDocument(entry.name()) || entry.name().matches("(?is).*\\.zip")) {
                continue;
            }
            if (container.document(entry.number()) != Container.Document.NONE) {
                best = most < 0 ? entry.number() : best;
                most = Math.max(most, 0);
                continue;
            }
            try (InputStream in = container.open(entry.number())) {
                int length = in.readNBytes(1 << 20).length;
                best = length > most ? entry.number() : best;
                most = Math.max(most, length);
            }
        }
        return best;
    }

    private void add(FoundSections.Found found) throws IOException {
        section = Optional.of(found.head());
        for (FoundTable.Opened table : found.tables()) {
            add(table);
        }
    }

    private void add(FoundTable.Opened opened, Container container) throws IOException {
        add(opened);
        if (container.kind() == Container.Kind.PLAIN && container.length() <= KEPT_BYTES) {
            allRows = opened.shortText()
                    .map(text -> text.allRows(
                            () -> Channels.newInputStream(file.original().open())));
        }
    }

    private void add(FoundTable.Opened opened) throws IOException {
        FoundTable table = sorted.filter(
                        named -> named.names().size() == opened.table().names().size())
                .orElse(opened.table());
        levels = Math.max(levels, opened.levels());
        int width = table.names().size();
        if (width == 0) {
            throw new UnreadableFileException("empty", Message.of("draft.no-rows"));
        }
        if (width > MAX_COLUMNS) {
            throw new UnreadableFileException(
                    "too-many-columns", Message.of("reading.many-columns").with("max", MAX_COLUMNS));
        }
        ColumnProfile[] ofField = profiles(table);
        List<ColumnProfile> profiles = new ArrayList<>(List.of(ofField));
        if (unpivots) {
            unpivot(periods(table), ofField, profiles);
        }
        Excerpt.Builder kept = new Excerpt.Builder(size.isAll() ? KEPT_CHARACTERS : Long.MAX_VALUE);
        opened.rows().read(row -> {
            if (tables.isEmpty() && firstRows.size() < UnreadValues.MAX_ROWS) {
                firstRows.add(row);
            }
            if (!row.misquoted() && row.extent() <= width && !repeatsHeader(row, table.names())) {
                kept.add(row);
                for (int field = 0; field < width && size.cells() > 0; field++) {
                    ofField[field].add(row, field);
                }
            }
            return true;
        });
        boolean typesNumbers = profiles.stream()
                .anyMatch(column -> column.cells.has(CellType.NUMBER) || column.cells.has(CellType.DATE));
        for (ColumnProfile column : profiles) {
            column.settle();
            column.isQuoted = opened.quoted().contains(column.header);
            column.isCut = !opened.end().isWhole() || opened.shortText().isPresent();
            if (opened.shortText().isPresent()) {
                hasCloseKind |= ColumnTypes.isCloseToOtherKind(column, PickRecords.WEIGHT_OF_REST);
                if (column.field >= 0 && opened.shortText().get().isRepeated(column.field)) {
                    column.addRepetition();
                }
            }
            column.isHeldAsText = column.cells.isAll(CellType.TEXT)
                    && (typesNumbers || (column.lengths.cardinality() == 1 && column.lengths.length() > 4));
        }
        Excerpt rows = kept.build().endingAs(opened.end());
        tables.add(new Table(
                table,
                profiles,
                opened.shortText().map(text -> text.ofWhole(rows)).orElse(rows)));
    }

    /** Landing leaves such a line out. The first rows of a long file may still have it. One character rules out most rows. */
    private static boolean repeatsHeader(Row row, List<String> names) {
        return names.size() > 1
                && row.text(0).isEmpty() == names.get(0).isEmpty()
                && (row.text(0).isEmpty()
                        || row.text(0).charAt(0) == names.get(0).charAt(0))
                && IntStream.range(0, names.size())
                        .allMatch(field -> HeaderKey.tidy(row.text(field)).equals(names.get(field)));
    }

    private ColumnProfile[] profiles(FoundTable table) {
        List<String> names = table.names();
        // The types of a workbook's cells say more than their texts.
        int examined = size.isAll()
                ? Math.max(MIN_EXAMINED, size.cells() / (table.format().hasSheets() ? 20 : 1) / names.size())
                : Math.max(MIN_EXAMINED_OF_SAMPLE, size.cells() / names.size());
        ColumnProfile[] ofField = new ColumnProfile[names.size()];
        for (int field = 0; field < ofField.length; field++) {
            ofField[field] = new ColumnProfile(names.get(field), table.units().get(field), examined);
            ofField[field].field = field;
            ofField[field].position =
                    table.positions().isEmpty() ? field + 1 : table.positions().get(field);
        }
        return ofField;
    }

    /** The fields whose headers are periods. */
    public static List<Integer> periods(FoundTable table) {
        return table.isGrid() ? CrossTable.periods(table.names()) : List.of();
    }

    /** Puts two columns in place of the periods and their totals. */
    private void unpivot(List<Integer> periods, ColumnProfile[] ofField, List<ColumnProfile> profiles) {
        ColumnProfile period = new ColumnProfile("period", "", SampleSize.ALL.cells());
        ColumnProfile value = new ColumnProfile("value", "", Math.max(MIN_EXAMINED, size.cells()));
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

    /** If the file is a form with several sections, a sample of each. This one is the first. */
    public List<FileSample> sections() {
        return sections;
    }

    /** Present if its tables are one section of a form. */
    public Optional<FoundSections.Head> section() {
        return section;
    }

    public SourceFile file() {
        return file;
    }

    List<Mark> marks() {
        return marks;
    }

    public String name() {
        return file.name();
    }

    public List<Table> tables() {
        return tables;
    }

    /** The most levels of groups that one of its tables has. */
    public int levels() {
        return levels;
    }

    /** Of the first table, with those that have too many fields. */
    public List<Row> firstRows() {
        return firstRows;
    }

    public FoundTable found() {
        return tables.get(0).found();
    }

    public List<DraftCompanion> companions() {
        return companions;
    }

    /** Whether it has all rows of the file. */
    boolean isWhole() {
        return tables.stream().allMatch(table -> table.rows().isWhole());
    }

    /** Reads all rows of its only table again, if it lacks some of them and the file is not large. */
    public Optional<Grid> allRows() {
        return allRows;
    }

    /** All rows of one of its tables; empty if they are too many to be kept. It may read the file again. */
    public Optional<List<Row>> everyRow(Table table) {
        if (allRows.isEmpty()) {
            return Optional.of(table.rows()).filter(Excerpt::isWhole).map(Excerpt::head);
        }
        List<Row> rows = new ArrayList<>();
        try {
            allRows.get().read(rows::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Optional.of(rows);
    }

    /** Whether it is one of several files of a folder, and no one chose it. */
    public boolean isOfFolder() {
        return !size.isAll();
    }

    public long rows() {
        return tables.stream().mapToLong(table -> table.rows().rows()).sum();
    }

    /** The date that stands in a place outside of the rows. */
    public Optional<FileDates.Offered> date(DateSource source) {
        return FileDates.offered(
                source,
                file.name(),
                order,
                tables.stream().map(table -> table.found().sheet()).toList(),
                found().titles());
    }

    /** Reads its path in the order of day and month that its folder shows. */
    public synchronized FileSample inOrder(Optional<DateOrder> usual) {
        if (!usual.equals(order)) {
            order = usual;
            dateOfPath = findDateOfPath();
            exactDates.clear();
        }
        return this;
    }

    public Optional<DateOrder> order() {
        return order;
    }

    private Optional<LocalDate> findDateOfPath() {
        return Stream.of(DateSource.FILE, DateSource.FOLDER)
                .flatMap(source -> date(source).stream())
                .flatMap(date -> date.value().stream())
                .map(LocalDateTime::toLocalDate)
                .findFirst();
    }

    /** The date in its name, or else in those of its folders. */
    public Optional<LocalDate> dateOfPath() {
        return dateOfPath;
    }

    /** The day or part of a year in its name or folders, or else, if {@code withTitle}, in its title. */
    public synchronized Optional<LocalDate> exactDate(boolean withTitle) {
        return exactDates.computeIfAbsent(
                withTitle,
                any -> Stream.of(DateSource.FILE, DateSource.FOLDER, DateSource.TITLE)
                        .filter(source -> withTitle || source != DateSource.TITLE)
                        .flatMap(source -> date(source).filter(date -> !date.isBareYear()).stream())
                        .flatMap(date -> date.value().stream())
                        .map(LocalDateTime::toLocalDate)
                        .findFirst());
    }

    /** Its path without periods, which the files of one series have in common. */
    public String series() {
        return series;
    }
}
