package io.landfall.drafting.trial;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.TableLayout;
import io.landfall.contract.text.UntrustedText;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.inspection.InspectContent;
import io.landfall.rows.inspection.LocalInspection;
import io.landfall.rows.parsing.LocalRows;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What another contract would change for files that have landed. Stores and publishes nothing. */
public final class ContractEffects {
    private static final int LONGEST_REASON = 200;
    private static final int MOST_RULES = 20;
    private static final int CANDIDATES = 50;
    private static final int MAX_BYTES_IN_MEMORY = 4 << 20;

    private final Hdfs hdfs;
    private final PinnedContracts contracts;
    private long files;
    private long rows;
    private long changed;
    private Message firstChanged = Message.NONE;
    private final Map<String, Example> rejected = new TreeMap<>();
    private final Map<String, Example> accepted = new TreeMap<>();

    public ContractEffects(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.contracts = new PinnedContracts(hdfs);
    }

    /** Rows with one rule, and the first of them. */
    private record Example(long rows, String file, RejectedRow first) {
        private Example withOneMore() {
            return new Example(rows + 1, file, first);
        }
    }

    /**
     * Compares what the newest files were judged by with another contract. Files that can't be read are reported.
     *
     * @param most number of files
     * @param longest length of the longest file that is read
     */
    public Message compare(DatasetContract contract, int most, long longest) throws IOException {
        DatasetState state = History.read(hdfs, contract.dataset()).state();
        // More than are compared: some may be too long.
        List<Version> candidates = last(state.counting(), Math.max(most, CANDIDATES));
        List<LedgerEntry> newest = new History(hdfs, contract.dataset())
                .entries(candidates).values().stream()
                        .filter(entry -> entry.raw().isPresent() && entry.bytes() <= longest)
                        .sorted(Comparator.comparing(LedgerEntry::arrivedAt).reversed())
                        .limit(most)
                        .toList();
        List<Message> lines = new ArrayList<>();
        try (SqlTrial sql = new SqlTrial()) {
            for (LedgerEntry entry : newest) {
                try {
                    compare(contract, entry, sql);
                } catch (UnreadableFileException e) {
                    lines.add(Message.of("try.refused")
                            .with("file", UntrustedText.line(entry.file().name(), LONGEST_REASON))
                            .with("reason", e.coded().shortened()));
                }
            }
        }
        lines.addAll(summary());
        for (LedgerEntry entry : unread(state).stream()
                .filter(entry -> entry.raw().isPresent()
                        && entry.bytes() <= longest
                        && !entry.contractSha256().equals(contract.sha256()))
                .sorted(Comparator.comparing(LedgerEntry::arrivedAt).reversed())
                .limit(most)
                .toList()) {
            lines.add(retried(contract, entry));
        }
        return Message.of("common.lines").with("lines", lines);
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /** The entries of the last files that failed, or that ask how to read them. */
    private List<LedgerEntry> unread(DatasetState state) throws IOException {
        List<Place> places = last(
                state.places().stream()
                        .filter(place ->
                                place.outcome() == Place.Outcome.FAILED || place.outcome() == Place.Outcome.ASKS)
                        .toList(),
                CANDIDATES);
        Set<FileRef> wanted = places.stream().map(Place::file).collect(Collectors.toSet());
        List<LedgerEntry> entries = new ArrayList<>();
        for (UnitRef unit : places.stream()
                .map(place -> new UnitRef(place.file().dataset(), place.unit()))
                .distinct()
                .toList()) {
            hdfs.ledger().entries(unit).orElse(List.of()).stream()
                    .filter(entry -> wanted.contains(entry.file()))
                    .forEach(entries::add);
        }
        return entries;
    }

    /** What would become of a file that failed or waits. */
    private Message retried(DatasetContract contract, LedgerEntry entry) throws IOException {
        SourceFile file = source(entry);
        String name = UntrustedText.line(file.name(), LONGEST_REASON);
        try {
            ContractTrial trial = ContractTrial.of(
                    contract,
                    file,
                    new InspectContent(contract, Long.MAX_VALUE, entry.allAnswers()).inspect(file.original()),
                    0);
            return Message.of("try.readable")
                    .with("file", name)
                    .with("passing", trial.rows() - trial.rejected())
                    .with("rows", trial.rows());
        } catch (UnreadableFileException e) {
            return Message.of("try.refused")
                    .with("file", name)
                    .with("reason", e.coded().shortened());
        } catch (FileNotFoundException e) {
            return Message.of("reprocess.no-copy").with("file", name);
        }
    }

    private SourceFile source(LedgerEntry entry) throws IOException {
        return new SourceFile(entry.file().name(), original(entry), entry.arrivedAt(), entry.parameters(), hdfs.root());
    }

    /** Finding a layout opens a file many times, which for a small one on HDFS takes longer than reading it. */
    private Original original(LedgerEntry entry) throws IOException {
        if (entry.bytes() > MAX_BYTES_IN_MEMORY) {
            return hdfs.original(entry.raw().orElseThrow(), entry.bytes());
        }
        try (InputStream in = hdfs.open(entry.raw().orElseThrow(), entry.bytes())) {
            return new BytesOriginal(in.readAllBytes());
        }
    }

    private void compare(DatasetContract contract, LedgerEntry entry, SqlTrial sql) throws IOException {
        DatasetContract before = contracts.of(contract.dataset(), entry.contractSha256());
        SourceFile file = source(entry);
        List<String> names = before.columns().stream().map(Column::name).toList();
        List<String> common = contract.columns().stream()
                .map(Column::name)
                .filter(names::contains)
                .toList();
        StoredRows old = StoredRows.of(
                before,
                file,
                LocalInspection.again(
                                before,
                                file.name(),
                                file.original(),
                                file.arrivedAt(),
                                file.parameters(),
                                entry.layout())
                        .withSender(entry.sender()),
                common,
                sql);
        LandedFile landed = file.landed(
                contract,
                new InspectContent(
                                contract,
                                Long.MAX_VALUE,
                                entry.layout().map(TableLayout::answers).orElse(Map.of()))
                        .inspect(file.original()));
        StoredRows next = StoredRows.of(contract, file, landed, common, sql);
        String name = entry.file().name();
        files++;
        rows += next.rows();
        next.rejected().forEach((row, why) -> {
            if (!old.rejected().containsKey(row)) {
                rejected.merge(why.key(), new Example(1, name, why), (known, one) -> known.withOneMore());
            }
        });
        old.rejected().forEach((row, why) -> {
            if (!next.rejected().containsKey(row)) {
                accepted.merge(why.key(), new Example(1, name, why), (known, one) -> known.withOneMore());
            }
        });
        for (int row = 1; row <= next.rows(); row++) {
            if (next.differs(old, row)) {
                firstChanged = changed == 0
                        ? Message.of("try.first-changed")
                                .with("file", UntrustedText.line(name, LONGEST_REASON))
                                .with("row", place(landed, contract, file, row))
                        : firstChanged;
                changed++;
            }
        }
    }

    private List<Message> summary() {
        List<Message> lines = new ArrayList<>();
        lines.add(Message.of("try.compared").with("rows", rows).with("files", files));
        lines.add(Message.of("try.rejected").with("rows", sum(rejected)));
        lines.addAll(examples(rejected));
        lines.add(Message.of("try.accepted").with("rows", sum(accepted)));
        lines.addAll(examples(accepted));
        lines.add(Message.of("try.changed").with("rows", changed).with("first", firstChanged));
        return lines;
    }

    private static long sum(Map<String, Example> rules) {
        return rules.values().stream().mapToLong(Example::rows).sum();
    }

    private static List<Message> examples(Map<String, Example> rules) {
        return rules.values().stream()
                .sorted(Comparator.comparingLong(Example::rows).reversed())
                .limit(MOST_RULES)
                .map(example -> Message.of("try.example")
                        .with("rows", example.rows())
                        .with("file", UntrustedText.line(example.file(), LONGEST_REASON))
                        .with("line", example.first().line())
                        .with("reason", example.first().first().reason().onOneLine(LONGEST_REASON)))
                .toList();
    }

    private static Message place(LandedFile landed, DatasetContract contract, SourceFile file, long row)
            throws IOException {
        return Objects.requireNonNull(LocalRows.places(landed, contract, file.original(), new TreeSet<>(List.of(row)))
                        .get(row))
                .inWords();
    }
}
