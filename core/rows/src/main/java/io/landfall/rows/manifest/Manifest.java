package io.landfall.rows.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.format.csv.RecordRange;
import io.landfall.reading.landed.LandedFile;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of a landed unit; lies beside its raw copies as {@code manifest.json}. Once it is there, the unit is landed
 * and never changes: which files it has, which of them go on, and which split reads which ranges.
 *
 * @param date day in its paths
 * @param contractVersion version of the contract that its files are judged by; empty if there is none
 * @param contractSha256 identity of that contract, kept below {@code contracts/}
 * @param landedAt when the copies were complete
 * @param files all files that were claimed, in the claim's order
 * @param splits what one task reads and stores at once
 * @param sql what the contract's SQL works with, if it writes the parts; otherwise those of the splits are final
 * @param answers what people answered for its one file; lasting answers are in the layouts that depend on them
 */
public record Manifest(
        UnitRef unit,
        LocalDate date,
        String contractVersion,
        String contractSha256,
        Instant landedAt,
        List<LandedFile> files,
        List<Split> splits,
        Optional<SqlInputs> sql,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, String> answers) {
    public Manifest {
        files = List.copyOf(files);
        splits = List.copyOf(splits);
        answers = Map.copyOf(answers);
    }

    /** Without answers. */
    public Manifest(
            UnitRef unit,
            LocalDate date,
            String contractVersion,
            String contractSha256,
            Instant landedAt,
            List<LandedFile> files,
            List<Split> splits,
            Optional<SqlInputs> sql) {
        this(unit, date, contractVersion, contractSha256, landedAt, files, splits, sql, Map.of());
    }

    /**
     * Ranges that are read one after the other into shared parts: some ranges of one file, or many small files.
     *
     * @param from index of its first range in {@link Manifest#ranges()}
     * @param to index behind its last one
     */
    public record Split(int from, int to) {}

    /**
     * A range of a file.
     *
     * @param range one of its ranges
     */
    public record FileRange(LandedFile file, RecordRange range) {}

    /** All ranges of the files that go on, in order. */
    public List<FileRange> ranges() {
        return files.stream()
                .filter(LandedFile::goesOn)
                .flatMap(file -> file.ranges().stream().map(range -> new FileRange(file, range)))
                .toList();
    }

    public List<FileRange> ranges(Split split) {
        return ranges().subList(split.from(), split.to());
    }

    /** As JSON. Small files mostly have the header of the one before them; it is written once. */
    public byte[] bytes() {
        List<LandedFile> shortened = new ArrayList<>();
        List<String> before = List.of();
        for (LandedFile file : files) {
            shortened.add(file.header().equals(before) ? file.withHeader(List.of()) : file);
            before = file.header().isEmpty() ? before : file.header();
        }
        return Json.bytes(with(shortened));
    }

    /**
     * Reads what {@link #bytes} wrote.
     *
     * @throws java.io.UncheckedIOException if it is damaged
     */
    public static Manifest read(byte[] json) {
        Manifest manifest = Json.read(json, Manifest.class);
        List<LandedFile> files = new ArrayList<>();
        List<String> before = List.of();
        for (LandedFile file : manifest.files) {
            before = file.header().isEmpty() ? before : file.header();
            files.add(file.goesOn() ? file.withHeader(before) : file);
        }
        return manifest.with(files);
    }

    /**
     * The number of splits in what {@link #bytes} wrote. It skips the files, which may be thousands.
     *
     * @throws java.io.UncheckedIOException if it is damaged
     */
    public static int countSplits(byte[] json) {
        return Json.read(json, OnlySplits.class).splits().size();
    }

    private record OnlySplits(List<Split> splits) {}

    private Manifest with(List<LandedFile> other) {
        return new Manifest(unit, date, contractVersion, contractSha256, landedAt, other, splits, sql, answers);
    }

    /** The same without what was read from a file and its companions. */
    public Manifest erased(FileRef file) {
        List<LandedFile> others = files.stream()
                .map(landed -> landed.file().key().equals(file.key()) ? landed.erased() : landed)
                .toList();
        return with(others);
    }

    /** Begins the ledger entry of a file with what landing knows of it. */
    public LedgerEntry.Builder entry(LandedFile file) {
        LedgerEntry.Builder entry = LedgerEntry.of(unit, file.file())
                .version(file.bytes(), file.modified())
                .content(file.raw(), file.sha256())
                .contract(contractVersion, contractSha256)
                .time(LedgerEntry.ARRIVED, file.arrivedAt())
                .codedNotes(file.codedNotes())
                .layout(file.layout())
                .answers(answers)
                .sender(file.sender())
                .companions(file.companions(), file.parameters());
        file.failure().ifPresent(entry::failed);
        file.duplicateOf().ifPresent(entry::duplicateOf);
        return file.goesOn() ? entry.time(LedgerEntry.LANDED, landedAt) : entry;
    }
}
