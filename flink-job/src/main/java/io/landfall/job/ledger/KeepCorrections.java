package io.landfall.job.ledger;

import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.history.decision.LostCorrections;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.rows.cell.CorrectedRow;
import io.landfall.rows.cell.FileRecords;
import io.landfall.rows.cell.MatchCorrections;
import io.landfall.rows.hdfs.BlockMissingException;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.series.RelationRules;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a version that may end corrected rows read again with their corrections, while it waits. Its question then ends, or shows
 * effects that keep them. If a person says that both files count, their rows are two records, and the version loses them again.
 */
public final class KeepCorrections {
    /** Begins the command of such a generation. */
    static final String COMMAND = "keeps corrections ";

    private static final Logger LOG = LoggerFactory.getLogger(KeepCorrections.class);
    private static final String DONE = "carried";

    private final Hdfs hdfs;
    private final Commits commits;
    private final RelationRules rules;
    private final String dataset;
    private final KnownFiles files;
    private final CommandLog receipts;

    private record Source(Version version, RowSet ended) {}

    /** Each combination of versions and corrections is tried once, so that an undo or a failure ends it. */
    private record Tried(Optional<Claim> claim) {}

    public KeepCorrections(Hdfs hdfs, Commits commits, DatasetContract contract) {
        this.hdfs = hdfs;
        this.commits = commits;
        this.rules = new RelationRules(contract);
        this.dataset = contract.dataset();
        this.files = new KnownFiles(hdfs);
        this.receipts = new CommandLog(hdfs);
    }

    /** Whether it is worth looking after a change. One without versions may be a failure to read a version again. */
    static boolean mayFollow(Change change) {
        if (change.versions().isEmpty()) {
            return change.places().stream().anyMatch(place -> place.file().generation() > 1);
        }
        return Stream.concat(change.versions().stream(), change.before().stream())
                .anyMatch(version ->
                        isCorrected(version) || version.decision().doubt().isPresent());
    }

    private static boolean isCorrected(Version version) {
        return !version.stored().corrections().isEmpty();
    }

    /** Claims what is due. When catching up, it also gives the claims again that a lost process may have left. */
    List<Claim> claim(Change change, boolean catchesUp) throws IOException {
        Set<String> changed = change.versions().stream().map(Version::id).collect(Collectors.toSet());
        List<Version> due = commits.read(
                dataset,
                state -> state.versions().stream()
                        .filter(version -> isOpen(version)
                                ? isCorrected(version)
                                        || others(version)
                                                .flatMap(id -> state.version(id).stream())
                                                .anyMatch(KeepCorrections::isCorrected)
                                : isCorrected(version)
                                        && isBesideOthers(version)
                                        && (catchesUp || changed.contains(version.id())))
                        .toList());
        List<Claim> claims = new ArrayList<>();
        for (Version version : due) {
            try {
                claim(version, catchesUp).ifPresent(claims::add);
            } catch (RefusedException
                    | FileNotFoundException
                    | BlockMissingException
                    | UnreadableFileException
                    | UncheckedIOException
                    | InvalidContractException e) {
                LOG.warn(
                        "the version {} of {} keeps its corrections and its question for now: {}",
                        version.id(),
                        dataset,
                        e.toString());
            }
        }
        return claims;
    }

    /** The versions that await corrections although nothing is on its way to their path. */
    List<Version> stranded() throws IOException {
        List<Version> stranded = new ArrayList<>();
        for (Version version : commits.read(dataset, DatasetState::doubted)) {
            if (version.decision().awaitsCorrections()
                    && new FileHistory(hdfs).of(dataset, version.path()).open().isEmpty()) {
                stranded.add(version);
            }
        }
        return stranded;
    }

    /** Has a doubted version read again with the corrected values, also where it has others. A replay gives the same claim. */
    public Claim impose(Version version, String commandId, String by) throws IOException, RefusedException {
        String command = COMMAND + commandId;
        Optional<Claim> before = receipts.read(command, DONE, Claim.class);
        if (before.isPresent()) {
            return before.get();
        }
        LedgerEntry entry = files.entry(version.stored().file());
        Corrections wanted = Corrections.read(hdfs, entry.corrections());
        for (Source source : sources(version, wanted)) {
            if (isCorrected(source.version())) {
                wanted = carry(source, entry, wanted, CorrectedRow::imposed);
            }
        }
        KeptCompanion kept = wanted.writeBeside(hdfs, entry, command, Verb.CORRECT.word());
        Reprocessing.keepReason(hdfs, command, Message.of("cell.carried"));
        return receipts.keep(
                command, DONE, new ReadAgain(hdfs, command).corrected(entry.file(), kept, by), Claim.class);
    }

    /** Without a series, a copy counts while it asks. */
    private boolean isOpen(Version version) {
        return (version.status() == Decision.Status.WAITING || !rules.hasSeries())
                && !version.stored().file().wasCollected()
                && version.decision()
                        .doubt()
                        .filter(doubt -> doubt.recommended() != Doubt.Answer.ADD)
                        .isPresent();
    }

    private static boolean isBesideOthers(Version version) {
        return version.status() == Decision.Status.ACCEPTED
                && version.decision().links().stream().anyMatch(link -> link.answer() == Doubt.Answer.ADD);
    }

    private static Stream<String> others(Version version) {
        return version.decision().doubt().stream().flatMap(doubt -> doubt.others().stream());
    }

    private Optional<Claim> claim(Version version, boolean catchesUp) throws IOException, RefusedException {
        LedgerEntry entry = files.entry(version.stored().file());
        Corrections own = Corrections.read(hdfs, entry.corrections());
        List<Source> sources = sources(version, own);
        String command = COMMAND + version.id() + " "
                + FileRef.idOf(
                        String.valueOf(isOpen(version)),
                        sources.stream()
                                .map(source -> source.version().id()
                                        + source.version().stored().corrections())
                                .collect(Collectors.joining()));
        Optional<Tried> before = receipts.read(command, DONE, Tried.class);
        if (before.isPresent() || sources.isEmpty()) {
            Optional<Claim> left = before.flatMap(Tried::claim).filter(any -> catchesUp);
            return left.isPresent()
                            && files.find(left.get().files().get(0).file()).isEmpty()
                    ? left
                    : Optional.empty();
        }
        Corrections wanted = own.without(carriedFrom(sources, own));
        for (Source source : sources) {
            if (isOpen(version)
                    && isCorrected(source.version())
                    && !LostCorrections.isApartFromReturned(source.version(), version)) {
                wanted = carry(source, entry, wanted, CorrectedRow::carried);
            }
        }
        Optional<Claim> claim = Optional.empty();
        if (!wanted.rows().equals(own.rows())) {
            KeptCompanion kept = wanted.writeBeside(hdfs, entry, command, Verb.CORRECT.word());
            Reprocessing.keepReason(
                    hdfs, command, isOpen(version) ? Message.of("cell.carried") : Message.of("cell.not-carried"));
            claim = Optional.of(new ReadAgain(hdfs, command).corrected(entry.file(), kept, ""));
        }
        return receipts.keep(command, DONE, new Tried(claim), Tried.class).claim();
    }

    /** The accepted or returned versions that it has corrections from, or may get some from. */
    private List<Source> sources(Version version, Corrections own) throws IOException {
        Stream<String> origins =
                own.edits().stream().flatMap(edit -> edit.origin().stream()).map(CellEdit.Origin::version);
        List<String> ids =
                Stream.concat(others(version), origins).distinct().sorted().toList();
        return commits.read(
                dataset,
                state -> ids.stream()
                        .flatMap(id -> state.version(id).stream())
                        .filter(other -> (state.counts(other) || isReturnedFor(other, version))
                                && !other.stored()
                                        .sha256()
                                        .equals(version.stored().sha256())
                                && rules.shareRecords(version, other))
                        .map(other -> new Source(other, state.counts(other) ? state.ended(other.id()) : RowSet.NONE))
                        .toList());
    }

    private static boolean isReturnedFor(Version other, Version version) {
        return other.decision().returned().isPresent() && others(version).anyMatch(other.id()::equals);
    }

    /** The rows whose last correction is that of a row which still counts. */
    private static Set<Long> carriedFrom(List<Source> sources, Corrections own) {
        Predicate<CellEdit.Origin> counts = origin -> sources.stream()
                .anyMatch(source -> source.version().id().equals(origin.version())
                        && !source.ended().contains(origin.row()));
        return own.editsByRow().values().stream()
                .map(edits -> edits.get(edits.size() - 1))
                .filter(edit -> edit.origin().filter(counts).isPresent())
                .map(CellEdit::row)
                .collect(Collectors.toSet());
    }

    private Corrections carry(
            Source source, LedgerEntry entry, Corrections own, Function<CorrectedRow, Corrections> taken)
            throws IOException {
        PinnedContracts contracts = new PinnedContracts(hdfs);
        MatchCorrections match = new MatchCorrections(
                source.version(),
                FileRecords.of(
                        hdfs, contracts, files.entry(source.version().stored().file())),
                FileRecords.of(hdfs, contracts, entry).with(own),
                rules.key());
        Map<Long, Map<String, String>> rows = new HashMap<>();
        List<CellEdit> edits = new ArrayList<>();
        for (CorrectedRow row : match.find()) {
            if (rules.keepsCorrection(row) && !source.ended().contains(row.number())) {
                rows.putAll(taken.apply(row).rows());
                edits.addAll(taken.apply(row).edits());
            }
        }
        return own.with(rows).after(edits, Set.of());
    }
}
