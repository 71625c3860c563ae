package io.landfall.job.ledger;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.Snapshots;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.comparison.Comparing;
import io.landfall.job.ledger.log.Unadopted;
import io.landfall.job.ledger.log.UnsettledPaths;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Continues a history after HDFS has lost some of its files. {@code take-over.sh} leaves an empty file in {@code lost/} for each lost
 * change, named by its number, and for each lost unit, named by its id. All other changes hold on. Can be repeated after any failure.
 */
final class Recovery {
    private final Hdfs hdfs;
    private final String dataset;
    private final DatasetWriter writer;
    private final UnsettledPaths unsettled;

    Recovery(Hdfs hdfs, String dataset, DatasetWriter writer) {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.writer = writer;
        this.unsettled = new UnsettledPaths(hdfs, dataset);
    }

    static String folder(String dataset) {
        return HistoryLayout.FOLDER + "/" + dataset + "/lost";
    }

    /** Returns false if another process has committed meanwhile. */
    boolean run() throws IOException {
        List<String> lost = hdfs.names(folder(dataset));
        if (lost.isEmpty()) {
            return true;
        }
        List<Long> changes = lost.stream()
                .filter(name -> name.matches("[1-9]\\d{0,17}"))
                .map(Long::valueOf)
                .sorted()
                .toList();
        for (long number : changes) {
            standIn(number);
        }
        writer.log().refresh();
        // Each process removes the marks before it commits anything else. While they are there, the state has nothing
        // newer.
        if (hdfs.names(folder(dataset)).isEmpty()) {
            return true;
        }
        boolean isUpgraded = Upgrade.isFinished(hdfs);
        Set<String> units = new TreeSet<>();
        for (String id : lost.stream().filter(UnitRef::isId).toList()) {
            if (!hdfs.exists(Layout.ledger(new UnitRef(dataset, id)))) {
                units.add(id);
            } else if (!isUpgraded) {
                writer.log().sealedOtherwise().add(id);
            }
        }
        boolean isTorn = isUpgraded && !changes.isEmpty();
        if (writer.log().state().number() > 0
                && !(isTorn ? replay(changes) && endUnits(units) && decideAgain() : endUnits(units))) {
            return false;
        }
        for (String name : lost) {
            hdfs.delete(folder(dataset) + "/" + name);
        }
        return true;
    }

    /** Takes the number of a lost change, so that readers get to the later ones, and people see the loss. */
    private void standIn(long number) throws IOException {
        History history = new History(hdfs, dataset);
        if (history.change(number).isEmpty()) {
            hdfs.delete(Snapshots.path(dataset, number)); // other readers have passed it over
            Change change = new Change(
                    number,
                    cause(Message.of("history.lost-change")),
                    history.change(number - 1).map(Change::contract).orElse(""),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Effect.NONE);
            hdfs.writeNew(HistoryLayout.change(dataset, number), Json.bytes(change));
        }
    }

    /** Restores what lost changes did to paths that have changed again since. */
    private boolean replay(List<Long> changes) throws IOException {
        DatasetState state = writer.log().state();
        Change.Cause cause = cause(Message.NONE);
        List<Version> versions = new LostChanges(hdfs, dataset, state, writer.comparing())
                .versions(Set.copyOf(changes), entries(), cause);
        return versions.isEmpty()
                || writer.amend(under -> marked(LostChanges.change(state, versions, under, cause)), Map.of());
    }

    /** Also finds the ended rows anew, which a lost change may have had. */
    private boolean endUnits(Set<String> units) throws IOException {
        LostUnits lost = new LostUnits(hdfs, dataset, writer.log().state(), units);
        Map<String, List<LedgerEntry>> entries = lost.entries();
        return writer.amend(
                under -> marked(lost.change(
                        under, cause(units.isEmpty() ? Message.NONE : Message.of("history.lost-files")), entries)),
                entries);
    }

    /** Decides about the other files that lost changes had brought or withdrawn, as if they came now. */
    private boolean decideAgain() throws IOException {
        for (LedgerEntry entry : entries()) {
            DatasetState state = writer.log().state();
            if (state.hasSeen(entry.file())) {
                continue;
            }
            Comparing under = writer.comparing();
            Change change = under.change(
                    state,
                    cause(Message.NONE),
                    new UnitSteps(hdfs, under, state).again(entry, LastingAnswers.read(hdfs, dataset)));
            Change decided = new Change(
                    change.number(),
                    change.cause(),
                    state.contract().isEmpty() ? change.contract() : state.contract(),
                    List.of(),
                    change.versions(),
                    change.before(),
                    change.rows(),
                    change.places(),
                    change.effect());
            if (!writer.log().append(marked(decided), Map.of())) {
                return false;
            }
        }
        return true;
    }

    /** Those that have not expired, the earliest first. */
    private List<LedgerEntry> entries() throws IOException {
        Instant kept = hdfs.ledger().keptSince(dataset);
        List<LedgerEntry> found = new ArrayList<>();
        for (String id : Unadopted.units(hdfs, dataset, kept)) {
            hdfs.ledger().entries(new UnitRef(dataset, id)).orElse(List.of()).stream()
                    .filter(entry -> !entry.sealedAt().isBefore(kept))
                    .forEach(found::add);
        }
        found.sort(Comparator.comparing(LedgerEntry::sealedAt)
                .thenComparingInt(entry -> entry.file().generation()));
        return found;
    }

    /** Has the ledger follow the change later. */
    private Change marked(Change change) throws IOException {
        DatasetState state = writer.log().state();
        Set<String> paths = new TreeSet<>();
        change.places().forEach(place -> paths.add(place.file().fileId()));
        Stream.concat(
                        change.versions().stream(),
                        change.rows().stream().flatMap(rows -> state.version(rows.version()).stream()))
                .forEach(version -> paths.addAll(
                        List.of(version.path(), version.stored().file().fileId())));
        for (String path : paths) {
            unsettled.mark(path, change.number());
        }
        return change;
    }

    private static Change.Cause cause(Message reason) {
        return new Change.Cause(Change.Kind.RECOVERY, "", Instant.now(), "", reason, 0);
    }
}
