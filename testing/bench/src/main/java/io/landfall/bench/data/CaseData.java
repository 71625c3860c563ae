package io.landfall.bench.data;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The data of a case on disk.
 *
 * @param folder holds {@code contents.json}, {@code <dataset>.odcs.yaml} and the folder {@code data}
 * @param contents what the files hold, known from generating them
 */
public record CaseData(Path folder, Contents contents) {
    static final String EARLIER = "earlier";
    static final String OTHER = "other";
    private static final String CONTENTS = "contents.json";
    private static final String WITHOUT_RULES = "-without-rules";

    /**
     * What the files hold.
     *
     * @param version of the generator
     * @param dataset the contract's id
     * @param seed what they were made from
     * @param files how many
     * @param bytes of all files
     * @param rows of all files, without headers
     * @param rejects bad rows by {@code <column>:<rule>}
     * @param repeats valid rows that an earlier file has too, and that count once
     * @param hundredths for some columns, a hundred times the sum of the rows that count
     */
    public record Contents(
            int version,
            String name,
            String dataset,
            long seed,
            int files,
            long bytes,
            long rows,
            Map<String, Long> rejects,
            long repeats,
            Map<String, Long> hundredths) {
        public Contents {
            rejects = Map.copyOf(rejects);
            hundredths = Map.copyOf(hundredths);
        }

        /** Without repeats and known sums. */
        public Contents(
                int version,
                String name,
                String dataset,
                long seed,
                int files,
                long bytes,
                long rows,
                Map<String, Long> rejects) {
            this(version, name, dataset, seed, files, bytes, rows, rejects, 0, Map.of());
        }

        public long bad() {
            return rejects.values().stream().mapToLong(Long::longValue).sum();
        }

        public long good() {
            return rows - bad();
        }
    }

    public static CaseData read(Path folder) throws IOException {
        Contents contents = Json.mapper().readValue(Files.readString(folder.resolve(CONTENTS)), Contents.class);
        return new CaseData(folder, contents);
    }

    /** Whether a folder holds complete data; the description is written last. */
    static boolean isWhole(Path folder) {
        return Files.isRegularFile(folder.resolve(CONTENTS));
    }

    void writeContents() throws IOException {
        Files.writeString(
                folder.resolve(CONTENTS),
                Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(contents));
    }

    public BenchCase benchCase() {
        return BenchCase.named(contents.name()).orElseThrow();
    }

    public boolean isWorkbook() {
        return contents.name().equals(BenchCase.WORKBOOK.word());
    }

    /** The rows that a contestant has stored before its clock starts, if the case is a merge. */
    public Optional<CaseData> earlier() throws IOException {
        Path earlier = folder.resolve(EARLIER);
        return isWhole(earlier) ? Optional.of(read(earlier)) : Optional.empty();
    }

    /** As many files with other ids, times and values. Landfall has them in its dataset when the measured ones arrive. */
    public CaseData other() throws IOException {
        return read(folder.resolve(OTHER));
    }

    /** The good rows without repeats, with the earlier ones that they don't update. */
    public long countingRows() throws IOException {
        long updates = contents.good() / KeyedSensors.ONE_UPDATE_IN;
        return contents.good()
                - contents.repeats()
                + earlier().map(old -> old.contents().good() - updates).orElse(0L);
    }

    /** Folder with the files and nothing else. */
    public Path data() {
        return folder.resolve("data");
    }

    /** The files in the order of their names. */
    public List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(data())) {
            return files.sorted().toList();
        }
    }

    /** The same files with a contract without rules: only values of a wrong type are bad. */
    public CaseData withoutRules() {
        Map<String, Long> rejects = new TreeMap<>(contents.rejects());
        rejects.keySet().removeIf(reject -> !reject.endsWith(":type"));
        return new CaseData(
                folder,
                new Contents(
                        contents.version(),
                        contents.name(),
                        contents.dataset() + WITHOUT_RULES,
                        contents.seed(),
                        contents.files(),
                        contents.bytes(),
                        contents.rows(),
                        rejects));
    }

    public DatasetContract contract() throws IOException {
        Path file = folder.resolve(contents.dataset() + ".odcs.yaml");
        return ContractReader.read(String.valueOf(file.getFileName()), Files.readAllBytes(file));
    }
}
