package io.landfall.job.upgrade.migration;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.job.arrival.ArrivalNotice.CompanionFile;
import io.landfall.job.landing.ClaimedFile;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A generation of a file, with the members that 0.1 wrote into its ledger entry.
 *
 * @param status {@code SEALED} also for a file that was waiting in the queue
 * @param rawPath folder of the raw copy; empty if there is none
 * @param slice where the copy is in the tar of a bundle
 */
record LegacyFile(
        FileRef file,
        Status status,
        Optional<Failure> failure,
        long bytes,
        Instant modified,
        String sha256,
        String contractVersion,
        String contractSha256,
        String rawPath,
        Optional<Slice> slice,
        Map<String, Instant> timings,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> notes,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<KeptCompanion> companions,
        Optional<String> duplicateOf) {

    record Slice(String archive, long offset) {}

    /**
     * Reads a ledger entry, the ledger of a bundle, or the manifest of a file or bundle.
     *
     * @throws UncheckedIOException if it is damaged
     */
    static List<LegacyFile> read(String path, byte[] content) {
        if (path.endsWith(".jsonl")) {
            return new String(content, StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> Json.read(line, LegacyFile.class))
                    .toList();
        }
        ObjectNode json = Json.read(content, ObjectNode.class);
        if (json.has("members")) {
            return json.path("members")
                    .valueStream()
                    .map(member -> ofMember(json, member.deepCopy()))
                    .toList();
        }
        return List.of(
                json.has("status") ? Json.read(content, LegacyFile.class) : ofManifest(json.put("status", "SEALED")));
    }

    private static LegacyFile ofMember(ObjectNode bundle, ObjectNode member) {
        member.putObject("file")
                .put("dataset", bundle.at("/bundle/dataset").asText())
                .put("fileId", member.path("fileId").asText())
                .put("generation", 1)
                .put("name", member.path("name").asText());
        member.put("rawPath", "");
        member.set("contractVersion", bundle.get("contractVersion"));
        member.set("contractSha256", bundle.get("contractSha256"));
        long offset = member.path("offset").asLong();
        if (offset > 0) {
            member.putPOJO("slice", new Slice(bundle.path("archive").asText(), offset));
        }
        if (member.has("holder")) {
            FileRef holder = Json.read(Json.bytes(member.at("/holder/file")), FileRef.class);
            member.put("duplicateOf", holder.key());
            member.putArray("notes").add("the same content counts as " + holder.name());
        }
        return ofManifest(member);
    }

    private static LegacyFile ofManifest(ObjectNode manifest) {
        manifest.putObject("timings").set(LedgerEntry.ARRIVED, manifest.get("arrivedAt"));
        return Json.read(Json.bytes(manifest), LegacyFile.class);
    }

    Instant arrivedAt() {
        return timings.getOrDefault(LedgerEntry.ARRIVED, modified);
    }

    /** The day in its paths. */
    LocalDate date() {
        return LocalDate.ofInstant(modified, ZoneOffset.UTC);
    }

    Optional<RawCopy> raw() {
        return slice.map(tar -> new RawCopy(tar.archive(), tar.offset()))
                .or(() -> rawPath.isEmpty() ? Optional.empty() : Optional.of(RawCopy.single(rawPath)));
    }

    /** The same version as it would arrive from the inbox; its hash stands in for a checksum file. */
    ClaimedFile claimedAs(FileRef generation) {
        List<CompanionFile> beside = companions.stream()
                .map(kept -> new CompanionFile(kept.name(), kept.fileName(), kept.bytes(), kept.modified()))
                .toList();
        return new ClaimedFile(
                generation, bytes, modified, arrivedAt(), Optional.of("sha256:" + sha256), beside, Map.of());
    }
}
