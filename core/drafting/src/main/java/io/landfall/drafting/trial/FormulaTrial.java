package io.landfall.drafting.trial;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaPreview;
import io.landfall.contract.ledger.Part;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.sql.ApplySql;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Previews formulas. People try many on one file, so its typed rows are kept, and a process waits for the next one. */
public final class FormulaTrial implements AutoCloseable {
    /** A larger file takes too long, and memory that running files need. */
    public static final long MAX_BYTES = 96L << 20;

    private static final long MEMORY = 512L << 20;

    private final ApplySql sql;
    private volatile SoftReference<Map<Object, ApplySql.Rows>> kept = new SoftReference<>(Map.of());

    /** Finds the layout of a file. */
    public interface Landing {
        /** The file as landing would describe it. */
        LandedFile landed() throws IOException;
    }

    /** Looks values up on this file system, and ends a preview after this time. */
    public FormulaTrial(Hdfs hdfs, Duration time) {
        sql = new ApplySql(hdfs, hdfs, MEMORY, time);
    }

    /** Finds the mistakes and the type that show without rows. */
    public FormulaPreview withoutRows(DatasetContract contract, String subject)
            throws IOException, InterruptedException {
        return sql.preview(contract, subject, new ApplySql.Rows("", Map.of(), new byte[0]));
    }

    /**
     * Previews a column, rule or limit.
     *
     * @param version differs for another file, or other content
     */
    public FormulaPreview of(DatasetContract contract, String subject, String version, SourceFile file, Landing landing)
            throws IOException, InterruptedException {
        Object key = List.of(version, reading(contract));
        sql.prepare(contract.dataset());
        ApplySql.Rows rows = Objects.requireNonNullElse(kept.get(), Map.<Object, ApplySql.Rows>of())
                .get(key);
        if (rows == null) {
            rows = typed(contract, file, landing.landed());
            kept = new SoftReference<>(Map.of(key, rows));
        }
        FormulaPreview preview = sql.preview(contract, subject, rows);
        sql.prepare(contract.dataset());
        return preview;
    }

    /** Whether a layout that was pinned under one contract holds for another, so that none must be searched. */
    public static boolean keepsLayouts(DatasetContract before, DatasetContract now) {
        return reading(before).equals(reading(now))
                && now.columns().stream()
                        .filter(column -> !column.isComputed())
                        .allMatch(column -> before.indexOf(column.name()) == now.indexOf(column.name()));
    }

    /** All that decides the typed rows of a file. */
    private static List<Object> reading(DatasetContract contract) {
        return List.of(
                contract.columns().stream()
                        .filter(column -> !column.isComputed())
                        .toList(),
                contract.format(),
                contract.place(),
                contract.csv(),
                contract.reading(),
                contract.fileRules(),
                contract.preprocess(),
                contract.arrival().companions(),
                contract.senders(),
                contract.series());
    }

    private static ApplySql.Rows typed(DatasetContract contract, SourceFile file, LandedFile landed)
            throws IOException {
        Hdfs files = Hdfs.connect(Hdfs.scratchRoot(Files.createTempDirectory("landfall-try-")));
        try {
            Optional<Part> part =
                    SqlTrial.typed(contract, file, landed, Corrections.NONE, files, batch -> {}).ranges().stream()
                            .flatMap(range -> range.parts().stream())
                            .filter(each -> each.kind() == Part.Kind.CURATED)
                            .findFirst();
            return new ApplySql.Rows(
                    file.name(),
                    landed.parameters(),
                    part.isPresent() ? files.readExisting(part.get().path()) : new byte[0]);
        } finally {
            files.deleteFolder("");
        }
    }

    @Override
    public void close() throws IOException {
        sql.close();
    }
}
