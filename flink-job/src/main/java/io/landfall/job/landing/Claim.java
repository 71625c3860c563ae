package io.landfall.job.landing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reserves a generation for each of some files that go on as one unit of work. It stands in the queue from arrival to
 * seal.
 *
 * @param date day in the unit's paths, on which all of its files were last changed (UTC)
 * @param contract SHA-256 of the contract that they are processed under; only files that make a contract grow, or ask, take a newer one
 * @param files sorted by name
 * @param reprocess what is processed again, if it was not the inbox that brought the files
 */
public record Claim(
        UnitRef unit, LocalDate date, String contract, List<ClaimedFile> files, Optional<Reprocess> reprocess) {
    public Claim {
        files = List.copyOf(files);
    }

    /**
     * A command to process a file again.
     *
     * @param command its id
     * @param generation the generation whose raw copy is read
     * @param corrections corrected rows
     * @param answers what people answered for this file, by the ids of the questions
     * @param keepsLayout whether the file is read by the layout of that generation
     * @param version the id of the version that gets the new rows; empty if there is none, or if it is not known
     * @param path the file id of that generation, if the file had another name then
     * @param by who gave the command; empty for Landfall itself
     * @param wasActive whether the version was accepted or waited then, so that the command does not mean to bring it back
     */
    public record Reprocess(
            String command,
            int generation,
            Optional<KeptCompanion> corrections,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            Map<String, String> answers,

            boolean keepsLayout,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String version,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String path,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String by,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean wasActive) {

        public Reprocess {
            answers = Map.copyOf(answers);
        }

        /** Of an earlier generation of the same path. */
        public Reprocess(
                String command,
                int generation,
                Optional<KeptCompanion> corrections,
                Map<String, String> answers,
                boolean keepsLayout) {
            this(command, generation, corrections, answers, keepsLayout, "", "", "", false);
        }

        /** The generation whose raw copy the claimed one reads. */
        public FileRef source(FileRef claimed) {
            return new FileRef(claimed.dataset(), path.isEmpty() ? claimed.fileId() : path, generation, claimed.name());
        }
    }

    /** What people answered for its one file. */
    public Map<String, String> ownAnswers() {
        return reprocess.map(Reprocess::answers).orElse(Map.of());
    }

    /** Whether its file is read by the layout of an earlier generation. */
    public boolean keepsLayout() {
        return reprocess.filter(Reprocess::keepsLayout).isPresent();
    }

    /** The answers that one of its files is read with until its sender is known. */
    public Map<String, String> answersFor(ClaimedFile file) {

        Map<String, String> all = new HashMap<>(LastingAnswers.forSender(file.lastingAnswers(), Optional.empty()));
        all.putAll(ownAnswers());
        return all;
    }

    public static Claim of(ClaimedFile file, String contract) {
        return of(UnitRef.of(file.file()), List.of(file), contract);
    }

    /** Files that the inbox brought. */
    public static Claim of(UnitRef unit, List<ClaimedFile> files, String contract) {
        LocalDate date = LocalDate.ofInstant(files.get(0).modified(), ZoneOffset.UTC);
        return new Claim(unit, date, contract, files, Optional.empty());
    }

    /** The dataset of its files. */
    public String about() {
        return unit.dataset();
    }

    public Optional<ClaimedFile> find(FileRef file) {
        return files.stream()
                .filter(each -> each.file().fileId().equals(file.fileId()))
                .findFirst();
    }
}
