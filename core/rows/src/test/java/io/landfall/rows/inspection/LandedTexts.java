package io.landfall.rows.inspection;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.format.csv.RecordRange;
import io.landfall.reading.landed.LandedFile;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Landed plain texts, for tests. */
public final class LandedTexts {
    private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678901Z");

    private LandedTexts() {}

    /** A file that is one text with these names in its header. */
    public static LandedFile text(FileRef file, String charset, List<String> header, List<RecordRange> ranges) {
        return text(file, charset, header, ranges, TIME);
    }

    /** The same of a file that arrived at a time. */
    public static LandedFile text(
            FileRef file, String charset, List<String> header, List<RecordRange> ranges, Instant arrivedAt) {
        long start = ranges.isEmpty() ? 0 : ranges.get(0).start();
        long end = ranges.isEmpty() ? 0 : ranges.get(ranges.size() - 1).end();
        return new LandedFile(
                file,
                end,
                TIME,
                arrivedAt,
                "ab",
                Optional.of(RawCopy.single("raw/any")),
                Optional.empty(),
                Optional.empty(),
                charset,
                header,
                List.of(new LandedFile.Entry(0, "", true, start, end)),
                ranges,
                List.of(Message.text("a note")),
                List.of(new KeptCompanion("run", "a.yaml", "raw/any/companion-run", 7, TIME, "ef")),
                Map.of("run.limit", "5"));
    }
}
