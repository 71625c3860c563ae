package io.landfall.cli.export;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import io.landfall.totals.changes.ChangeList;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the folder of one dataset, as of the newest change when it begins. */
final class ExportDataset {
    private static final int CHANGES_PER_READ = 100;

    private final KeptData data;
    private final String dataset;
    private final List<ContractSet> sets;
    private final Path folder;
    private final ContractStore contracts;
    private final DatasetContract contract;
    private final History history;
    private final DatasetState state;
    private final ExportOriginals originals;

    /** The last of the sets is in force. */
    ExportDataset(KeptData data, String dataset, List<ContractSet> sets, Path folder) throws IOException {
        this.data = data;
        this.dataset = dataset;
        this.sets = sets;
        this.folder = folder;
        this.contracts = new ContractStore(data.files());
        this.contract = contracts.contract(
                dataset,
                Objects.requireNonNull(sets.get(sets.size() - 1).contracts().get(dataset)));
        this.history = History.read(data.files(), dataset);
        this.state = history.state();
        this.originals = new ExportOriginals(data, folder);
    }

    /** Returns a line for people. */
    String write(ExportTables tables) throws IOException, InterruptedException, SQLException {
        Map<String, LedgerEntry> entries = history.entries(state.versions().stream()
                .filter(version -> !Set.of(Decision.Status.WITHDRAWN, Decision.Status.ERASED, Decision.Status.EXPIRED)
                        .contains(version.status()))
                .toList());
        List<List<?>> files = versions(entries);
        files.addAll(unread());
        tables.list(
                "files",
                "name VARCHAR, version VARCHAR, state VARCHAR, sender VARCHAR, rows BIGINT, modified TIMESTAMPTZ,"
                        + " original VARCHAR, sha256 VARCHAR",
                files);
        tables.list(
                "history",
                "change BIGINT, time TIMESTAMPTZ, person VARCHAR, action VARCHAR, effect VARCHAR",
                changes());
        writeChanges();
        writeContracts();
        long rows = tables.rows(contract, state, entries);
        return dataset + " as of change " + state.number() + ": rows " + rows + ", files "
                + state.counting().size()
                + (originals.missing() == 0 ? "" : ", originals that are no longer kept " + originals.missing());
    }

    /** The newest version of a name comes first, and so gets the name without a number. */
    private List<List<?>> versions(Map<String, LedgerEntry> entries) throws IOException, InterruptedException {
        List<List<?>> lines = new ArrayList<>();
        for (Version version : state.versions().stream()
                .sorted(Comparator.comparing(Version::name).thenComparing(Version::modified, Comparator.reverseOrder()))
                .toList()) {
            LedgerEntry entry = entries.get(version.id());
            lines.add(List.of(
                    version.name(),
                    version.id(),
                    state.status(version).name().toLowerCase(Locale.ROOT),
                    contract.senders().nameOf(version.sender()),
                    state.rows(version),
                    version.modified().toString(),
                    entry == null ? "" : originals.write(entry, version.name(), state.counts(version)),
                    version.stored().sha256()));
        }
        return lines;
    }

    /** Files that failed, or ask how to read them, have no version. */
    private List<List<?>> unread() throws IOException, InterruptedException {
        Map<String, Set<String>> byUnit = state.places().stream()
                .filter(place -> place.outcome().isUnread())
                .collect(Collectors.groupingBy(
                        Place::unit,
                        TreeMap::new,
                        Collectors.mapping(place -> place.file().key(), Collectors.toSet())));
        List<List<?>> lines = new ArrayList<>();
        for (Map.Entry<String, Set<String>> keys : byUnit.entrySet()) {
            UnitRef unit = new UnitRef(dataset, keys.getKey());
            for (LedgerEntry entry : new Ledger(data.files())
                    .entries(unit)
                    .orElseThrow(() -> new NoSuchFileException(Layout.ledger(unit)))) {
                if (keys.getValue().contains(entry.file().key())) {
                    lines.add(List.of(
                            entry.file().name(),
                            entry.file().key(),
                            entry.question().isPresent() ? "waits" : "failed",
                            entry.sender().orElse(""),
                            0L,
                            entry.modified().toString(),
                            originals.write(entry, entry.file().name(), false),
                            entry.sha256()));
                }
            }
        }
        return lines;
    }

    private List<List<?>> changes() throws IOException {
        List<List<?>> lines = new ArrayList<>();
        for (long before = state.number() + 1; before > 1; ) {
            ChangeList page = ChangeList.read(history, contract.senders(), before, CHANGES_PER_READ);
            page.changes()
                    .forEach(change -> lines.add(List.of(
                            change.number(),
                            change.cause().at().toString(),
                            change.cause().by(),
                            change.action().english(),
                            change.summary().english())));
            before = page.older().orElse(0L);
        }
        return lines;
    }

    private void writeChanges() throws IOException {
        try (Writer out = Files.newBufferedWriter(folder.resolve("history.jsonl"))) {
            for (long number = 1; number <= state.number(); number++) {
                out.write(history.change(number)
                        .map(change -> Json.text(change) + "\n")
                        .orElse(""));
            }
        }
    }

    private void writeContracts() throws IOException {
        Path into = Files.createDirectory(folder.resolve("contracts"));
        String last = "";
        for (ContractSet set : sets) {
            String sha256 = set.contracts().getOrDefault(dataset, last);
            if (!sha256.equals(last)) {
                Path dated = into.resolve(String.format(
                        Locale.ROOT, "%04d-%tF", set.number(), set.at().atOffset(ZoneOffset.UTC)));
                Files.write(
                        Files.createDirectory(dated).resolve(dataset + ContractReader.SUFFIX),
                        contracts.document(dataset, sha256));
            }
            last = sha256;
        }
    }
}
