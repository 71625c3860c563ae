package io.landfall.chaos.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.chaos.files.PlannedFile;
import io.landfall.chaos.kill.ChaosPlan;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares what the system stored and published with what the generator made. Reads the ledger as JSON and the parts with DuckDB,
 * both over HTTP, and the events as bytes from Kafka: no code is shared with the job.
 */
public final class ChaosOracle {
    private final ChaosPlan plan;
    private final WebHdfs hdfs;
    private final Findings findings = new Findings();
    private final Map<String, String> entryOfPart = new HashMap<>();
    private final Map<String, List<String>> questionsOfFile = new HashMap<>();

    public ChaosOracle(ChaosPlan plan, WebHdfs hdfs) {
        this.plan = plan;
        this.hdfs = hdfs;
    }

    /**
     * Checks everything.
     *
     * @param copies folder for copies of parts, used for a moment
     * @param tables what was published in PostgreSQL, if anything was
     * @param patience how long events and rows may still be on their way
     */
    public Findings check(Path copies, PublishedEvents events, Optional<PublishedRows> tables, Duration patience)
            throws IOException, InterruptedException, SQLException {
        Map<String, SealedFile> entries = entries();
        checkEvents(entries.values(), events, patience);
        if (tables.isPresent()) {
            int files =
                    (int) entries.values().stream().filter(SealedFile::isSealed).count();
            int there = tables.get().await(files, patience);
            if (there != files) {
                findings.deviation("PostgreSQL has " + there + " of " + files + " files");
            }
            tables.get().torn(PublishedRows.ALL).forEach(findings::deviation);
        }
        try (StoredParts stored = new StoredParts(hdfs, copies)) {
            for (PlannedFile file : plan.files()) {
                SealedFile entry = entries.get(file.path());
                List<String> asked = questionsOfFile.getOrDefault(file.path(), List.of());
                if (!asked.equals(file.mess().questions())) {
                    findings.deviation(file.path() + " asked " + asked + " instead of "
                            + file.mess().questions());
                }
                if (entry == null) {
                    findings.unsealed(
                            file.path() + (asked.isEmpty() ? " has no ledger entry" : " still waits for an answer"));
                } else if (!entry.isSealed()) {
                    findings.unsealed(file.path() + ": " + entry.failure() + "; its entry: " + entry.path());
                } else {
                    check(file, entry, stored, tables);
                }
            }
        }
        return findings;
    }

    /** The ledger entry of every file by dataset and name. No file is changed, so only a question gives it a further generation. */
    private Map<String, SealedFile> entries() throws IOException, InterruptedException {
        Map<String, SealedFile> entries = new TreeMap<>();
        for (String dataset : PlannedFile.datasets()) {
            for (String folder : List.of(Layout.ledger(dataset), Layout.ledgerOfMany(dataset))) {
                for (WebHdfs.Entry found : hdfs.list(folder)) {
                    if (!found.folder() && !found.name().startsWith(".")) {
                        keep(folder + "/" + found.name(), entries);
                    }
                }
            }
        }
        return entries;
    }

    /** A ledger file holds the entries of a unit, one a line. */
    private void keep(String path, Map<String, SealedFile> entries) throws IOException, InterruptedException {
        for (String json : hdfs.read(path).lines().toList()) {
            SealedFile entry = new SealedFile(path, Json.mapper().readTree(json));
            JsonNode question = entry.json().at("/failure/question/kind");
            if (question.isTextual()) {
                questionsOfFile
                        .computeIfAbsent(entry.dataset() + "/" + entry.name(), any -> new ArrayList<>())
                        .add(question.asText());
                continue;
            }
            SealedFile other = entries.put(entry.dataset() + "/" + entry.name(), entry);
            if (other != null) {
                findings.deviation(entry.dataset() + "/" + entry.name() + " has two generations: " + other.path()
                        + " and " + path);
            }
        }
    }

    private void check(PlannedFile file, SealedFile entry, StoredParts stored, Optional<PublishedRows> tables)
            throws IOException, InterruptedException, SQLException {
        entry.contradictions()
                .forEach(problem -> findings.deviation(file.path() + ": " + problem + "; " + entry.path()));
        String sha256 = sha256(file);
        if (!entry.json().path("sha256").asText().equals(sha256)) {
            findings.deviation(file.path() + ": the ledger's SHA-256 is not that of the file, " + sha256);
        }
        for (String kind : List.of("CURATED", "QUARANTINE")) {
            for (SealedFile.Part part : entry.parts(kind)) {
                String other = entryOfPart.put(part.path(), entry.path());
                if (other != null && !(entry.isAmongOthers() && other.equals(entry.path()))) {
                    findings.deviation(
                            "the part " + part.path() + " is named twice, by " + other + " and " + entry.path());
                }
            }
        }
        FileCheck check = new FileCheck(file, entry, findings);
        check.expect();
        check.good(stored.good(entry.parts("CURATED"), entry, file.columns()));
        check.bad(stored.bad(entry.parts("QUARANTINE"), entry));
        if (tables.isPresent()) {
            check.good(tables.get().good(entry, file.columns()));
            check.bad(tables.get().bad(entry));
        }
    }

    private static String sha256(PlannedFile file) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            file.write(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private void checkEvents(Collection<SealedFile> entries, PublishedEvents events, Duration patience)
            throws IOException {
        List<SealedFile> sealed = entries.stream().filter(SealedFile::isSealed).toList();
        long deadline = System.nanoTime() + patience.toNanos();
        boolean any = true;
        while (any || (!missing(sealed, events).isEmpty() && System.nanoTime() < deadline)) {
            any = events.take(Duration.ofMillis(500));
        }
        missing(sealed, events).forEach(findings::deviation);
        for (SealedFile entry : sealed) {
            for (String stage : PublishedEvents.STAGES) {
                Collection<String> ids =
                        events.ids(PublishedEvents.key(entry.fileId(), entry.generationAt(stage), stage));
                if (ids.size() > 1) {
                    findings.deviation(entry.dataset() + "/" + entry.name() + ": " + stage
                            + " was published under more than one id: " + String.join(", ", ids));
                }
            }
        }
        events.changed()
                .forEach((id, how) ->
                        findings.deviation("the event " + id + " was published with two contents: " + how));
        events.failures().forEach(failure -> findings.deviation("published as failed: " + failure));
        findings.events(events.events(), events.repeated(), sealed.size() * PublishedEvents.STAGES.size());
    }

    private static List<String> missing(List<SealedFile> sealed, PublishedEvents events) {
        List<String> missing = new ArrayList<>();
        for (SealedFile entry : sealed) {
            for (String stage : PublishedEvents.STAGES) {
                if (events.ids(PublishedEvents.key(entry.fileId(), entry.generationAt(stage), stage))
                        .isEmpty()) {
                    missing.add("%s/%s: landfall.file.%s was never published (%s-g%d)"
                            .formatted(entry.dataset(), entry.name(), stage, entry.fileId(), entry.generation()));
                }
            }
        }
        return missing;
    }
}
