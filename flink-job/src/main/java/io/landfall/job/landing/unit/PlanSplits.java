package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.csv.RecordRange;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.manifest.Manifest.Split;
import io.landfall.rows.validation.RuleScreen;
import java.util.ArrayList;
import java.util.List;

/**
 * Puts the ranges of landed files together into splits of a worthwhile size, since each split costs some files on HDFS. A
 * split reads several whole files, or some ranges of one.
 */
final class PlanSplits {
    /** Length of a record of formats that count records, about. */
    private static final long RECORD_BYTES = 640;

    private final long splitBytes;
    private final DatasetContract contract;
    private final boolean wholeFiles;
    private final boolean needsSql;
    private final List<Split> splits = new ArrayList<>();
    private int from;
    private int to;
    private long bytes;

    private PlanSplits(long splitBytes, DatasetContract contract, boolean wholeFiles) {
        this.wholeFiles = wholeFiles;
        this.splitBytes = splitBytes;
        this.contract = contract;
        this.needsSql = RuleScreen.needsSql(contract);
    }

    /**
     * The splits of the files that go on.
     *
     * @param splitBytes of text that a split has at most, unless a range is longer
     * @param wholeFiles whether a file is read by one task, however long it is
     */
    static List<Split> of(List<LandedFile> files, long splitBytes, DatasetContract contract, boolean wholeFiles) {
        PlanSplits plan = new PlanSplits(splitBytes, contract, wholeFiles);
        files.stream().filter(LandedFile::goesOn).forEach(plan::add);
        plan.close();
        return plan.splits;
    }

    private void add(LandedFile file) {
        long all = file.ranges().stream().mapToLong(range -> bytes(file, range)).sum();
        if (bytes + all > splitBytes) {
            close();
        }
        for (RecordRange range : file.ranges()) {
            if (!wholeFiles && bytes + bytes(file, range) > splitBytes) {
                close();
            }
            to++;
            bytes += bytes(file, range);
        }
        // What is left of a large file is not mixed with others. SQL sees, replaces or refuses the parts of one file.
        if (all > splitBytes || needsSql) {
            close();
        }
    }

    private void close() {
        if (to > from) {
            splits.add(new Split(from, to));
        }
        from = to;
        bytes = 0;
    }

    private long bytes(LandedFile file, RecordRange range) {
        long unitBytes =
                file.layout().map(TableLayout::format).orElse(contract.format()) == FileFormat.CSV ? 1 : RECORD_BYTES;
        return (range.end() - range.start()) * unitBytes;
    }
}
