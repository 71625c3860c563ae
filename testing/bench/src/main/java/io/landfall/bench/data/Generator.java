package io.landfall.bench.data;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.generator.SampleTables;
import io.landfall.samples.SampleTable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates the data of cases below one folder, once for each seed and scale. The same seed gives the same bytes. */
public final class Generator {
    /** Data of another version are generated again. */
    private static final int VERSION = 5;

    private static final int SAMPLE_BYTES = 5_000_000;
    private static final double SAMPLE_SCALE = 0.01;

    private final Path root;

    public Generator(Path root) {
        this.root = root;
    }

    /** The data of a case, generated now unless they exist. */
    public CaseData data(BenchCase benchCase, double scale, long seed) throws IOException {
        String folder = "%s-x%s-seed%d-v%d".formatted(benchCase.word(), scale, seed, VERSION);
        if (benchCase.isDrafted()) {
            return drafted(benchCase, root.resolve(folder), scale, seed, false);
        }
        if (benchCase == BenchCase.WORKBOOK) {
            return workbook(benchCase, root.resolve(folder), scale, seed, 0);
        }
        if (benchCase == BenchCase.MERGE) {
            return merge(benchCase, root.resolve(folder), scale, seed);
        }
        return data(benchCase, root.resolve(folder), benchCase.files(scale), benchCase.fileBytes(scale), seed, 0);
    }

    /** Generates {@link CaseData#other} unless it exists. */
    public static void addOther(BenchCase benchCase, double scale, CaseData data) throws IOException {
        Path folder = data.folder().resolve(CaseData.OTHER);
        long seed = data.contents().seed() + 1;
        long before = data.contents().rows();
        if (benchCase.isDrafted()) {
            drafted(benchCase, folder, scale, seed, true);
        } else if (benchCase == BenchCase.WORKBOOK) {
            workbook(benchCase, folder, scale, seed, Math.toIntExact(before));
        } else if (benchCase != BenchCase.MERGE) {
            data(benchCase, folder, benchCase.files(scale), benchCase.fileBytes(scale), seed, before);
        }
    }

    /** Writes the file from which the contract of a case is drafted, and returns it. It has the usual errors. */
    public static Path sample(BenchCase benchCase, Path folder) throws IOException {
        Path file = folder.resolve(benchCase.dataset() + (benchCase == BenchCase.WORKBOOK ? ".xlsx" : ".csv"));
        if (benchCase == BenchCase.WORKBOOK) {
            OrdersWorkbook.write(file, SAMPLE_SCALE, 0, 0);
        } else {
            try (OutputStream out = Files.newOutputStream(file)) {
                SampleTables.of(benchCase.table()).write(out, 0, Long.MAX_VALUE, SAMPLE_BYTES);
            }
        }
        return file;
    }

    /** Files with the rows of a case, of this number and size, generated now unless they exist. */
    public CaseData files(BenchCase benchCase, int files, long fileBytes, long seed) throws IOException {
        String folder = "%s-%dx%d-seed%d-v%d".formatted(benchCase.word(), files, fileBytes, seed, VERSION);
        return data(benchCase, root.resolve(folder), files, fileBytes, seed, 0);
    }

    private static void prepare(BenchCase benchCase, Path folder) throws IOException {
        FolderTree.remove(folder);
        Files.createDirectories(folder.resolve("data"));
        Files.writeString(folder.resolve(benchCase.dataset() + ".odcs.yaml"), benchCase.contract());
    }

    private static CaseData drafted(BenchCase benchCase, Path folder, double scale, long seed, boolean isEarlier)
            throws IOException {
        if (CaseData.isWhole(folder)) {
            return CaseData.read(folder);
        }
        prepare(benchCase, folder);
        Path data = folder.resolve("data");
        KnownRows known = benchCase == BenchCase.FLIGHT
                ? new Flight(scale, seed).write(data)
                : new SalesFiles(data, scale, seed, isEarlier).write(benchCase);
        List<Path> files = FolderTree.children(data);
        long bytes = 0;
        for (Path file : files) {
            bytes += Files.size(file);
        }
        CaseData made = new CaseData(
                folder,
                new CaseData.Contents(
                        VERSION,
                        benchCase.word(),
                        benchCase.dataset(),
                        seed,
                        files.size(),
                        bytes,
                        known.rows(),
                        Map.of(),
                        known.repeats(),
                        known.hundredths()));
        made.writeContents();
        return made;
    }

    private static CaseData workbook(BenchCase benchCase, Path folder, double scale, long seed, int before)
            throws IOException {
        if (CaseData.isWhole(folder)) {
            return CaseData.read(folder);
        }
        prepare(benchCase, folder);
        SampleTable.Content content = OrdersWorkbook.write(folder.resolve("data/orders.xlsx"), scale, seed, before);
        return ofOneFile(benchCase, folder, seed, content);
    }

    private static CaseData merge(BenchCase benchCase, Path folder, double scale, long seed) throws IOException {
        if (CaseData.isWhole(folder)) {
            return CaseData.read(folder);
        }
        Path earlier = folder.resolve(CaseData.EARLIER);
        prepare(benchCase, folder);
        prepare(benchCase, earlier);
        KeyedSensors rows = new KeyedSensors(scale, seed);
        ofOneFile(benchCase, earlier, seed, rows.writeEarlier(earlier.resolve("data/earlier.csv")));
        return ofOneFile(benchCase, folder, seed, rows.writeLater(folder.resolve("data/later.csv")));
    }

    private static CaseData ofOneFile(BenchCase benchCase, Path folder, long seed, SampleTable.Content content)
            throws IOException {
        return describe(benchCase, folder, seed, 1, content);
    }

    private static CaseData describe(
            BenchCase benchCase, Path folder, long seed, int files, SampleTable.Content content) throws IOException {
        DatasetContract contract =
                ContractReader.read(benchCase.word(), benchCase.contract().getBytes(StandardCharsets.UTF_8));
        CaseData made = new CaseData(
                folder,
                new CaseData.Contents(
                        VERSION,
                        benchCase.word(),
                        benchCase.dataset(),
                        seed,
                        files,
                        content.bytes(),
                        content.rows(),
                        MissingNumbers.rejects(content.rejects(), contract)));
        made.writeContents();
        return made;
    }

    private static CaseData data(BenchCase benchCase, Path folder, int files, long fileBytes, long seed, long before)
            throws IOException {
        if (CaseData.isWhole(folder)) {
            return CaseData.read(folder);
        }
        prepare(benchCase, folder);
        SampleTable table = SampleTables.after(benchCase.table(), before);
        Map<String, Long> rejects = new TreeMap<>();
        long rows = 0;
        long bytes = 0;
        for (int f = 0; f < files; f++) {
            Path file = folder.resolve("data").resolve("%s-%05d.csv".formatted(benchCase.word(), f));
            try (OutputStream out = Files.newOutputStream(file)) {
                SampleTable.Content content = table.write(out, seed * 1_000_003 + f, Long.MAX_VALUE, fileBytes);
                rows += content.rows();

                content.rejects().forEach((rule, count) -> rejects.merge(rule, count, Long::sum));
            }
            if (benchCase == BenchCase.MESSY) {
                MessyFile.rewrite(file);
            }
            bytes += Files.size(file);
        }
        return describe(benchCase, folder, seed, files, new SampleTable.Content(rows, bytes, rejects));
    }
}
