package io.landfall.job.correction;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.text.Sha256;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.config.JobSettings;
import io.landfall.job.correction.CorrectFile.Result;
import io.landfall.job.correction.CorrectedTable.Row;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.copy.KeepInput;
import io.landfall.job.ledger.WriteLedger;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lands a file with corrected rows. It has none of its own: the files that they are of are claimed and landed
 * in its place.
 */
public final class LandCorrection {

    private static final int LONGEST_CORRECTION = 64 << 20;
    private static final int MOST_NAMES = 5;
    private static final String STAGE = "landing";

    private final Hdfs hdfs;
    private final Lander landing;
    private final KeepInput inputs;
    private final PinnedContracts contracts;
    private final CorrectFile correcting;
    private final WriteLedger ledger;

    /** Lands the new generation of a corrected file. */
    public interface Lander {
        List<StageEvent> land(Claim claim) throws IOException;
    }

    public LandCorrection(JobSettings settings, Hdfs hdfs, Clock clock, Lander landing) {
        this.hdfs = hdfs;
        this.landing = landing;
        this.inputs = new KeepInput(settings, hdfs);
        this.contracts = new PinnedContracts(hdfs);
        this.correcting = new CorrectFile(hdfs);
        this.ledger = new WriteLedger(hdfs, clock);
    }

    /** Returns the events of the correction and of the corrected files. */
    public List<StageEvent> land(Claim claim) throws IOException {
        Optional<List<LedgerEntry>> sealed = hdfs.ledger().entries(claim.unit());
        if (sealed.isPresent()) {
            return ledger.again(claim, sealed.get());
        }
        ClaimedFile file = claim.files().get(0);
        LedgerEntry.Builder entry = LedgerEntry.of(claim.unit(), file.file())
                .version(file.bytes(), file.modified())
                .time(LedgerEntry.ARRIVED, file.arrivedAt());
        List<StageEvent> events = new ArrayList<>();
        try {
            for (Claim corrected : correct(claim, file, entry)) {
                events.addAll(landing.land(corrected));
            }
        } catch (UnreadableFileException e) {
            entry.failed(new Failure(STAGE, e.reason(), e.coded()));
        }
        events.addAll(ledger.close(claim.unit(), List.of(entry)));
        return events;
    }

    private List<Claim> correct(Claim claim, ClaimedFile file, LedgerEntry.Builder entry) throws IOException {
        if (file.bytes() > LONGEST_CORRECTION) {
            throw new UnreadableFileException(
                    "too-long", Message.of("correction.too-long").with("megabytes", LONGEST_CORRECTION >> 20));
        }
        DatasetContract contract = contracts.of(claim.unit().dataset(), claim.contract());
        RawCopy raw = RawCopy.single(Layout.raw(claim.unit(), claim.date()));
        byte[] content = inputs.keep(file, raw);
        entry.contract(contract.version(), contract.sha256()).content(Optional.of(raw), Sha256.hex(content));
        Map<String, List<Row>> rows =
                new CorrectedTable(contract).read(file.file().name(), content, file.arrivedAt());
        Optional<Sender> sender = contract.senders().ofFolder(file.file().name());
        List<Result> results = new ArrayList<>();
        for (Map.Entry<String, List<Row>> each : rows.entrySet()) {
            results.addAll(correcting.correct(claim, sender, each.getKey(), each.getValue()));
        }
        List<Message> notes = new ArrayList<>();
        results.forEach(result -> notes.addAll(result.codedNotes()));
        List<Result> corrected =
                results.stream().filter(result -> result.claim().isPresent()).toList();
        if (corrected.isEmpty()) {
            throw new UnreadableFileException(
                    "correction",
                    Message.of("correction.none")
                            .with("reason", notes.isEmpty() ? Message.of("correction.no-rows") : Message.all(notes)));
        }
        notes.add(0, inWords(corrected));
        entry.correction().codedNotes(notes);
        return corrected.stream().flatMap(result -> result.claim().stream()).toList();
    }

    private static Message inWords(List<Result> corrected) {
        int rows = corrected.stream().mapToInt(Result::rows).sum();
        List<String> names =
                corrected.stream().limit(MOST_NAMES).map(Result::name).toList();
        int others = corrected.size() - MOST_NAMES;
        return others > 0
                ? Message.of("correction.done-in-many")
                        .with("rows", rows)
                        .with("files", names)
                        .with("more", others)
                : Message.of("correction.done").with("rows", rows).with("files", names);
    }
}
