package io.landfall.bench.result;

import io.landfall.bench.data.CaseData;
import io.landfall.bench.data.CaseData.Contents;
import io.landfall.deployer.terminal.Refusal;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks what every run of a case stored against the known contents of its data, and against what the first contestant
 * stored. A contestant that loses or changes a row has not done the work that is measured.
 */
public final class Agreement {
    private final Contents contents;
    private final long rows;
    private Optional<Stored> first = Optional.empty();

    private record Stored(String contestant, String digest) {}

    /** The runs of one case, each of which must end with so many good rows. */
    public Agreement(Contents contents, long rows) {
        this.rows = rows;
        this.contents = contents;
    }

    /**
     * Checks what a contestant stored.
     *
     * @param rejects its bad rows by {@code <column>:<rule>}
     * @throws Refusal naming contestant, case, what was expected and what came
     */
    public void check(String contestant, ParquetDigest.Rows good, Map<String, Long> rejects) {
        require(contestant, "good rows", rows, good.rows(), "the generator");
        require(
                contestant,
                "bad rows by rule",
                new TreeMap<>(contents.rejects()),
                new TreeMap<>(rejects),
                "the generator");
        if (first.isEmpty()) {
            first = Optional.of(new Stored(contestant, good.digest()));
        }
        require(
                contestant,
                "digest of the good rows",
                first.get().digest(),
                good.digest(),
                first.get().contestant());
    }

    /**
     * Checks the sums of Parquet files with the rows that count.
     *
     * @throws Refusal if one is not the generator's
     */
    public static void checkSums(String contestant, CaseData data, List<String> files)
            throws IOException, SQLException {
        new Agreement(data.contents(), data.countingRows())
                .require(
                        contestant,
                        "sums in hundredths",
                        data.contents().hundredths(),
                        ParquetDigest.ofSums(files, data),
                        "the generator");
    }

    /** Checks a conversion that keeps every row, also bad and repeated ones. */
    public void checkAllRows(String contestant, ParquetDigest.Rows all) {
        require(contestant, "rows", contents.rows(), all.rows(), "the generator");
    }

    private void require(String contestant, String what, Object expected, Object got, String by) {
        if (!expected.equals(got)) {
            throw Refusal.broken(
                    "%s, case %s: %s: expected %s (by %s), got %s; its times are not valid until the results agree"
                            .formatted(contestant, contents.name(), what, expected, by, got));
        }
    }
}
