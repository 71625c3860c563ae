package io.landfall.job.control.contracts;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.proposal.Forecast;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.CompanionNames;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.value.AmountHeaders;
import io.landfall.history.comparison.Figure;
import io.landfall.history.comparison.MonthTotals;
import io.landfall.job.arrival.FolderAtRest;
import io.landfall.job.control.order.Order;
import io.landfall.job.direct.CopyDatasets;
import io.landfall.job.direct.DirectJob;
import io.landfall.job.direct.Progress;
import io.landfall.rows.export.CountingFile;
import io.landfall.rows.hdfs.FileNameCodec;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out what accepting a proposal gives, by processing copies of its files in a temporary store. */
final class ForecastProposal {
    private static final Logger LOG = LoggerFactory.getLogger(ForecastProposal.class);

    /** More takes minutes, and memory that running files need. */
    private static final long MAX_BYTES = 64L << 20;

    private static final int MAX_FILES = 1_000;
    private static final int MAX_FIGURES = 12;

    /** One at a time in a process, so that several commands take no more memory than one. */
    private static final Object TURN = new Object();

    private final Hdfs hdfs;
    private final Path inbox;
    private final long maxBytes;

    ForecastProposal(Hdfs hdfs, String inbox) {
        this(hdfs, inbox, MAX_BYTES);
    }

    ForecastProposal(Hdfs hdfs, String inbox, long maxBytes) {
        this.hdfs = hdfs;
        this.inbox = Path.of(inbox);
        this.maxBytes = maxBytes;
    }

    Forecast of(ProposedContract proposed) throws IOException, RefusedException {
        synchronized (TURN) {
            return calculate(proposed);
        }
    }

    private Forecast calculate(ProposedContract proposed) throws IOException, RefusedException {
        Path scratch = Files.createTempDirectory("landfall-forecast-");
        try {
            Path folder = Files.createDirectory(scratch.resolve("files"));
            int files = copyNewest(proposed, folder);
            try (DirectJob job = new DirectJob(folder, scratch, Progress.NONE)) {
                Document document = new Document(proposed.dataset() + ContractReader.SUFFIX, withoutWarnings(proposed));
                new CopyDatasets(hdfs, job.store()).readBy(ContractReader.read(document.name(), document.content()));
                DatasetContract contract = job.apply(document);
                FolderAtRest copies = new FolderAtRest(folder);
                FolderAtRest.Arrivals arrivals = copies.scan(contract, Set.copyOf(copies.names()));
                job.process(arrivals);
                return result(job, contract, files, new TreeMap<>(arrivals.untaken()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the job is stopping");
        } catch (IOException
                | RuntimeException e) { // of files that may be gone, of the local disk, or of a dataset that it reads
            LOG.warn("the files of the proposal {} can't be tried", proposed.dataset(), e);
            throw new RefusedException(
                    Message.of("draft.forecast-failed").with("error", Order.shortened(String.valueOf(e))));
        } finally {
            FolderTree.remove(scratch);
        }
    }

    /** Rules that only warn change no figure, and would send each file through SQL alone. */
    private static byte[] withoutWarnings(ProposedContract proposed) {
        ContractEditor editor = new ContractEditor(proposed.document());
        if (proposed.contract().evaluation().rules().stream().noneMatch(Rule::rejects)) {
            editor.removeProperty(editor.root(), Rule.PROPERTY);
        }
        return editor.document();
    }

    /** Copies files with their companions. Returns how many were copied. */
    private int copyNewest(ProposedContract proposed, Path folder) throws IOException {
        List<String> paths = proposed.survey().map(Survey::paths).orElseGet(proposed::paths);
        List<String> suffixes = proposed.contract().arrival().companionSuffixes();
        long room = maxBytes;
        int copied = 0;
        while (copied < Math.min(paths.size(), MAX_FILES)) {
            String path = paths.get(paths.size() - 1 - copied);
            List<String> together = new ArrayList<>(List.of(path));
            suffixes.stream()
                    .map(suffix -> CompanionNames.dataStem(path) + suffix)
                    .filter(beside -> Files.isRegularFile(FileNameCodec.path(inbox, beside), LinkOption.NOFOLLOW_LINKS))
                    .forEach(together::add);
            for (String each : together) {
                room -= Files.size(FileNameCodec.path(inbox, each));
            }
            if (room < 0) {
                break;
            }
            for (String each : together) {
                Path source = FileNameCodec.path(inbox, each);
                Path target = FileNameCodec.path(folder, each.substring(each.indexOf('/') + 1));
                Files.createDirectories(target.getParent());
                Files.copy(source, target, LinkOption.NOFOLLOW_LINKS);
                Files.setLastModifiedTime(target, Files.getLastModifiedTime(source));
            }
            copied++;
        }
        return copied;
    }

    private static Forecast result(DirectJob job, DatasetContract contract, int files, Map<String, Message> lacking)
            throws IOException {
        History history = History.read(job.store(), contract.dataset());
        TotalRules rules = TotalRules.of(contract);
        List<String> candidates = AmountHeaders.candidates(contract);
        List<Measure> measures = candidates.isEmpty()
                ? rules.measures()
                : candidates.stream().map(rules::measure).toList();
        MonthTotals totals = new MonthTotals(job.store(), contract, candidates);
        long rejected = 0;
        List<Survey.Remark> amber = new ArrayList<>();
        for (CountingFile file : job.counting(history)) {
            totals.add(file.version(), file.entry(), file.ended(), file.summary());
            rejected += file.entry().rows().quarantined();
            if (history.state()
                    .place(file.version().path())
                    .map(history.state()::status)
                    .equals(Optional.of(FileStatus.AMBER))) {
                List<Message> reasons = new ArrayList<>(Unusual.of(file.entry()));
                file.version().decision().doubt().ifPresent(doubt -> reasons.add(doubt.text()));
                amber.add(new Survey.Remark(file.version().name(), Message.all(reasons)));
            }
        }
        for (LedgerEntry entry : new Ledger(job.store()).newest(contract.dataset())) {
            need(history.state(), entry)
                    .ifPresent(text -> lacking.put(entry.file().name(), text));
        }
        List<Survey.Remark> remarks = new ArrayList<>();
        lacking.forEach((name, text) -> remarks.add(new Survey.Remark(name, text)));
        return new Forecast(
                files,
                totals.rows(),
                Figure.of(rules, measures, totals.totals()).stream()
                        .limit(MAX_FIGURES)
                        .map(figure -> new Forecast.Figure(
                                figure.measure().column(), figure.unit(), figure.total(), figure.months()))
                        .toList(),
                rejected,
                remarks,
                amber);
    }

    /** The question that a file would wait with, or the reason of its refusal. */
    private static Optional<Message> need(DatasetState state, LedgerEntry entry) {
        Place place = state.place(entry.file().fileId()).orElseThrow();
        if (place.outcome() != Place.Outcome.READ) {
            return entry.question().map(Question::text).or(() -> entry.failure().map(failure -> failure.coded()));
        }
        return state.version(place.version())
                .filter(any -> state.status(place) == FileStatus.WAITS)
                .flatMap(version -> version.decision().doubt())
                .map(doubt -> doubt.text());
    }
}
