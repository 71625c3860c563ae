package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.history.comparison.StoredTables;
import io.landfall.history.comparison.StoredVersionRows;
import io.landfall.history.decision.HistoryModel.Content;
import io.landfall.reading.date.FileDates;
import io.landfall.rows.series.RelationRules;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Calls {@link Decide} on real parts, and keeps the changes in memory. */
final class MemoryWriter implements HistoryWriter {
    private final StoredTables tables;
    private final DatasetState state = new DatasetState();
    private final Map<Long, Change> changes = new HashMap<>();
    private final Map<String, Integer> generations = new HashMap<>();
    private final Map<FileRef, Content> contents = new HashMap<>();

    private RelationRules rules;
    private StoredVersionRows rows;

    MemoryWriter(StoredTables tables, Document contract) {
        this.tables = tables;
        this.rules = new RelationRules(ContractReader.read(contract.name(), contract.content()));
        this.rows = new StoredVersionRows(tables.hdfs(), rules);
    }

    /** Older parts keep their types. */
    @Override
    public void changeContract(Document contract) throws Exception {
        rules = new RelationRules(ContractReader.read(contract.name(), contract.content()));
        rows = new StoredVersionRows(tables.hdfs(), rules);
        rows.know(state.versions());
        commit(Change.Kind.CONTRACT, new Step.Recompare(Map.of()));
    }

    @Override
    public void put(String path, Content content, int modified) throws Exception {
        FileRef file = next(path);
        Optional<Version> known = Decide.known(
                state,
                rules,
                new Decide.Sighting(
                        file, "bytes " + content.bytes(), "", sender(path), FileDates.ofPath(rules.contract(), path)));
        commit(
                Change.Kind.ARRIVAL,
                known.isPresent()
                        ? new Step.Repeat(
                                file,
                                file.key(),
                                Instant.ofEpochSecond(modified),
                                known.get().id())
                        : new Step.Arrive(store(file, content, List.of()), Map.of()));
    }

    @Override
    public void correct(String path, Content content) throws Exception {
        FileRef file = next(path);
        KeptCompanion corrections = new KeptCompanion(KeptCompanion.CORRECTIONS, "", "", 0, Instant.EPOCH, file.key());
        commit(
                Change.Kind.CORRECTION,
                new Step.Reread(
                        state.place(file.fileId()).orElseThrow().version(),
                        store(file, content, List.of(corrections))));
    }

    private FileRef next(String path) {
        String name = rules.contract().dataset();
        return new FileRef(name, FileRef.idOf(name, path), generations.merge(path, 1, Integer::sum), path);
    }

    private String sender(String path) {
        Senders senders = rules.contract().senders();
        return senders.ofPath(path).map(senders::idOf).orElse("");
    }

    private Version store(FileRef file, Content content, List<KeptCompanion> companions) throws Exception {
        String csv = content.csv();
        LedgerEntry entry = tables.store(rules.contract(), file, csv)
                .content(Optional.empty(), "bytes " + content.bytes())
                .version(csv.length(), Instant.ofEpochSecond(content.modified()))
                .time(
                        LedgerEntry.SEALED,
                        Instant.ofEpochSecond(content.modified()).plusMillis(state.number()))
                .companions(companions, Map.of())
                .build();
        tables.seal(List.of(entry));
        contents.put(file, content);
        rows.arriving(entry, tables.summary(file));
        Optional<Span> span = rows.span(Version.Stored.of(entry));
        return Version.of(
                entry,
                new Version.Facts(
                        sender(file.name()),
                        span,
                        FileDates.ofPath(rules.contract(), file.name())
                                .or(() -> span.map(Span::last)
                                        .filter(any -> rules.hasSeries() && !rules.is(SeriesRules.Kind.ADDITIONS))),
                        rows.delivery(Version.Stored.of(entry))));
    }

    @Override
    public void commit(Change.Kind why, Step step) throws Exception {
        Decide decide = new Decide(rules, rows);
        Change decided =
                decide.change(state, new Change.Cause(why, "", Instant.EPOCH, "", Message.NONE, 0), List.of(step));
        Change change = Json.read(Json.bytes(decided), Change.class);
        state.apply(change);
        rows.know(change.versions());
        changes.put(change.number(), change);
        if (rules.hasSeries()) {
            for (Version outdated : decide.outdated(state, change)) {
                commit(Change.Kind.REVIEW, new Step.Review(outdated.id(), Map.of()));
            }
        }
    }

    @Override
    public Optional<Change> change(long number) {
        return Optional.ofNullable(changes.get(number));
    }

    @Override
    public Content content(Version.Stored stored) {
        return Objects.requireNonNull(contents.get(stored.file()));
    }

    @Override
    public boolean carriesCorrections() {
        return false;
    }

    @Override
    public void assertAgrees(DatasetState folded) {
        assertThat(folded.number()).isEqualTo(state.number());
    }
}
