package io.landfall.publish.folder;

import io.landfall.contract.current.FileOrder;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.dataset.PublishRules.Kind;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.publish.table.RowsWorkbook;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.TargetType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder {@value #ROWS} beside the reports of a dataset: files with the good rows of each file or of each month, if its
 * contract asks for them. An index in it says what there is; without the index everything is written again.
 */
public final class FolderTarget implements Target {
    public static final TargetType TYPE = new TargetType(
            "files",
            Message.of("publish.outbox"),
            settings -> Optional.of(
                    () -> new FolderTarget(settings.path(Setting.OUTBOX), settings.text(Setting.LANGUAGE))));

    /** Name of the folder. */
    static final String ROWS = "rows";

    private static final String INDEX = ".published.json";
    /** Cloud folders take long for each file. What an index does not say yet is done again after a crash. */
    private static final Duration PAUSE = Duration.ofSeconds(30);

    /** All rows of a month are read for its file, so that this must not happen for each file that comes. */
    private static final Duration BETWEEN_MONTHS = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(FolderTarget.class);

    private final Path outbox;
    private final String language;
    private final Duration betweenMonths;
    private final Map<String, Index> open = new HashMap<>();
    private final Map<Path, Instant> written = new HashMap<>();
    private final Map<String, MonthlyRows> monthly = new HashMap<>();

    /** Writes below the folder for reports. */
    public FolderTarget(Path outbox, String language) {
        this(outbox, language, BETWEEN_MONTHS);
    }

    /** Waits at most so long before it writes the monthly files of a dataset again. */
    public FolderTarget(Path outbox, String language, Duration betweenMonths) {
        this.outbox = outbox;
        this.language = language;
        this.betweenMonths = betweenMonths;
    }

    /**
     * What there is of a dataset.
     *
     * @param sameKey the rule that the monthly files follow
     * @param titles of the columns in workbooks, if they have titles
     * @param units that were published
     * @param files the newest generation of each file, by its id
     */
    private record Index(
            List<Kind> kinds,
            Optional<String> month,
            Optional<SameKey> sameKey,
            boolean exactCsv,
            Optional<Map<String, String>> titles,
            Set<String> units,
            Map<String, Output> files) {
        Index(Dataset dataset) {
            this(dataset.rules(), titlesOf(dataset));
        }

        private Index(PublishRules rules, Optional<Map<String, String>> titles) {
            this(
                    rules.files(),
                    rules.month(),
                    rules.month().flatMap(column -> rules.sameKey()),
                    rules.exactCsv(),
                    titles,
                    new TreeSet<>(),
                    new TreeMap<>());
        }

        private static Optional<Map<String, String>> titlesOf(Dataset dataset) {
            return dataset.rules().titles() ? Optional.of(dataset.titles()) : Optional.empty();
        }

        boolean follows(Dataset dataset) {
            PublishRules rules = dataset.rules();
            return titles.equals(titlesOf(dataset))
                    && kinds.equals(rules.files())
                    && month.equals(rules.month())
                    && exactCsv == rules.exactCsv()
                    && (month.isEmpty() || sameKey.equals(rules.sameKey()));
        }

        /** Names of what lies in the folder, without their endings. */
        Set<String> names() {
            return files.values().stream()
                    .flatMap(output -> month.isPresent() ? output.months().stream() : Stream.of(output.name()))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /**
     * What there is of a file.
     *
     * @param modified when it was last changed; missing only in an index of 1.0, which has no {@code sameKey}
     * @param name in the folder, without its ending
     * @param months of its rows, if there is a file for each
     * @param source where those rows are
     */
    private record Output(
            int generation,
            Instant sealedAt,
            Optional<Instant> modified,
            String name,
            Set<String> months,
            Optional<RowsFile.Source> source) {
        Optional<MonthlyRows.Input> input() {
            return source.map(
                    rows -> new MonthlyRows.Input(new FileOrder(modified.orElse(sealedAt), rows.name()), months, rows));
        }
    }

    private Path folder(String dataset) {
        return outbox.resolve(dataset).resolve(ROWS);
    }

    private Index open(String dataset) {
        return Objects.requireNonNull(open.get(dataset));
    }

    private MonthlyRows monthly(Dataset dataset) {
        PublishRules rules = dataset.rules();
        return monthly.computeIfAbsent(
                dataset.name(),
                name -> new MonthlyRows(language, rules.month().orElseThrow(), rules.sameKey(), betweenMonths));
    }

    /** Starts a dataset anew; its files are written without a pause. */
    private void forget(String dataset) {
        open.remove(dataset);
        monthly.remove(dataset);
    }

    /** Reads an index. People may have changed it: one that is damaged, or names other places, counts as missing. */
    private Optional<Index> read(String dataset, Path file) throws IOException {
        try {
            Index index = Json.read(Files.readAllBytes(file), Index.class);
            boolean isOurs = index.names().stream()
                    .allMatch(name ->
                            folder(dataset).resolve(name + ".").normalize().startsWith(folder(dataset)));
            return isOurs ? Optional.of(index) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (UncheckedIOException e) {
            LOG.warn("{} is damaged; its files are written again", file, e);
            return Optional.empty();
        }
    }

    @Override
    public Message title() {
        return TYPE.title();
    }

    @Override
    public Wanted wants(Dataset dataset) throws IOException, SQLException {
        Path file = folder(dataset.name()).resolve(INDEX);
        PublishRules rules = dataset.rules();
        boolean isThere = Files.exists(file);
        if (!isThere) {
            forget(dataset.name());
        }
        if (rules.files().isEmpty() && !isThere) {
            return Wanted.NONE;
        }
        Index before = open.get(dataset.name());
        Index index = before != null ? before : read(dataset.name(), file).orElse(new Index(dataset));
        if (!index.follows(dataset)) {
            for (String name : index.names()) {
                remove(dataset.name(), name);
            }
            Files.delete(file);
            forget(dataset.name());
            index = new Index(dataset);
        }
        boolean isNew = open.put(dataset.name(), index) == null;
        if (rules.files().isEmpty()) {
            return Wanted.NONE;
        }
        return isNew ? Wanted.ALL : Wanted.MISSING;
    }

    @Override
    public Set<String> published(String dataset) {
        return open(dataset).units();
    }

    @Override
    public void publish(Dataset dataset, List<LedgerEntry> entries, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        Index index = open(dataset.name());
        for (LedgerEntry entry : entries) {
            String id = entry.file().fileId();
            Output before = index.files().get(id);
            if (before == null || before.generation() < entry.file().generation()) {
                Optional<Output> older = Optional.ofNullable(before);
                Output output = index.month().isPresent()
                        ? inMonths(dataset, older, entry, parts)
                        : asFile(dataset, older, entry, parts);
                index.files().put(id, output);
            }
        }
    }

    /** The file is listed without rows, so that its generation can come again and older ones can't. */
    @Override
    public void setAside(Dataset dataset, LedgerEntry entry, LocalParts parts) throws IOException, SQLException {
        Index index = open(dataset.name());
        FileRef file = entry.file();
        Optional<Output> before = Optional.ofNullable(index.files().get(file.fileId()));
        if (before.isPresent() && before.get().generation() >= file.generation()) {
            return;
        }
        String name = before.map(Output::name).orElseGet(() -> freeName(index, file));
        index.files()
                .put(
                        file.fileId(),
                        new Output(
                                file.generation() - 1,
                                entry.sealedAt(),
                                Optional.of(entry.modified()),
                                name,
                                Set.of(),
                                Optional.empty()));
        if (index.month().isPresent()) {
            before.ifPresent(output -> monthly(dataset).changed(output.months()));
        } else {
            remove(dataset.name(), name);
        }
    }

    @Override
    public void markPublished(Dataset dataset, String unit) {
        open(dataset.name()).units().add(unit);
    }

    private Output asFile(Dataset dataset, Optional<Output> before, LedgerEntry entry, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        String name = before.map(Output::name).orElseGet(() -> freeName(open(dataset.name()), entry.file()));
        if (entry.status() == Status.SEALED) {
            write(dataset, name, new RowsFile(language, parts, RowsFile.Source.of(entry)));
        } else {
            remove(dataset.name(), name);
        }
        return new Output(
                entry.file().generation(),
                entry.sealedAt(),
                Optional.of(entry.modified()),
                name,
                Set.of(),
                Optional.empty());
    }

    /** Notes which months have rows of a file; they are written once, however many files come together. */
    private Output inMonths(Dataset dataset, Optional<Output> before, LedgerEntry entry, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        Optional<RowsFile.Source> source = Optional.of(entry)
                .filter(its -> its.status() == Status.SEALED && its.rows().stored() > 0)
                .map(RowsFile.Source::of);
        Set<String> months = source.isPresent()
                ? new RowsFile(language, parts, source.get())
                        .months(dataset.rules().month().orElseThrow())
                : Set.of();
        before.ifPresent(output -> monthly(dataset).changed(output.months()));
        monthly(dataset).changed(months);
        return new Output(
                entry.file().generation(),
                entry.sealedAt(),
                Optional.of(entry.modified()),
                entry.file().name(),
                months,
                source);
    }

    @Override
    public boolean isDue(String dataset) {
        MonthlyRows months = monthly.get(dataset);
        return months != null && months.isDue();
    }

    private boolean hasOutdatedMonths(Dataset dataset) {
        return dataset.rules().month().isPresent() && monthly(dataset).isOutdated();
    }

    private void writeMonths(Dataset dataset, LocalParts parts) throws IOException, InterruptedException, SQLException {
        if (!hasOutdatedMonths(dataset) || monthly(dataset).postpone()) {
            return;
        }
        List<MonthlyRows.Input> files = open(dataset.name()).files().values().stream()
                .flatMap(output -> output.input().stream())
                .toList();
        monthly(dataset).update(files, parts, (month, rows) -> {
            if (rows.isPresent()) {
                write(dataset, month, rows.get());
            } else {
                remove(dataset.name(), month);
            }
        });
    }

    private String freeName(Index index, FileRef file) {
        return new RowsFolder(folder(file.dataset()))
                .freeName(
                        file,
                        name -> index.files().values().stream()
                                .anyMatch(output -> output.name().equalsIgnoreCase(name)));
    }

    private void write(Dataset dataset, String name, RowsFile rows) throws IOException, SQLException {
        RowsFolder folder = new RowsFolder(folder(dataset.name()));
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (Kind kind : dataset.rules().files()) {
            boolean isTooLong = kind == Kind.XLSX && rows.count() > RowsWorkbook.MOST_ROWS;
            kinds.add(isTooLong ? Kind.CSV : kind);
        }
        for (Kind kind : Kind.values()) {
            if (!kinds.contains(kind)) { // a version before may have been longer or shorter
                folder.delete(name, kind);
            }
        }
        for (Kind kind : kinds) {
            Path made = rows.write(kind, dataset);
            folder.put(name, kind, made);
            Files.delete(made);
        }
    }

    private void remove(String dataset, String name) throws IOException, SQLException {
        for (Kind kind : Kind.values()) {
            new RowsFolder(folder(dataset)).delete(name, kind);
        }
    }

    @Override
    public void finish(Dataset dataset, Instant kept, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        Index index = open(dataset.name());
        for (Map.Entry<String, Output> file : Map.copyOf(index.files()).entrySet()) {
            if (file.getValue().sealedAt().isBefore(kept)) {
                if (index.month().isPresent()) {
                    monthly(dataset).changed(file.getValue().months());
                } else {
                    remove(dataset.name(), file.getValue().name());
                }
                index.files().remove(file.getKey());
            }
        }
        Path file = Files.createDirectories(folder(dataset.name())).resolve(INDEX);
        if (hasOutdatedMonths(dataset) && !Files.exists(file)) {
            // Without an index, a month that fails would have all others written again in each round.
            Files.write(file, Json.bytes(new Index(dataset)));
            written.remove(file);
        }
        writeMonths(dataset, parts);
        if (hasOutdatedMonths(dataset)) {
            return; // the index would say that they are written
        }
        boolean isDue = !Files.exists(file)
                || Instant.now()
                        .isAfter(written.getOrDefault(file, Instant.EPOCH).plus(PAUSE));
        if (isDue && !Arrays.equals(Json.bytes(index), Files.exists(file) ? Files.readAllBytes(file) : new byte[0])) {
            Path part = file.resolveSibling(INDEX + ".part");
            Files.write(part, Json.bytes(index));
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            written.put(file, Instant.now());
        }
    }

    @Override
    public String toString() {
        return outbox.toString();
    }

    @Override
    public void close() {
        open.clear();
    }
}
