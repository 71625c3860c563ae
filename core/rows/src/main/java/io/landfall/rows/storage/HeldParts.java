package io.landfall.rows.storage;

import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Takes the good rows of a file that failed as a whole out of what readers see: their parts are renamed to lie beside the
 * bad ones. Doing it again changes nothing.
 */
public final class HeldParts {
    private static final String CURATED = "curated/";
    private static final Pattern PART = Pattern.compile("\\.?([^/]+)\\.(?:parquet|typed\\.tmp)");

    private HeldParts() {}

    /** Holds the parts that a file has alone; gives its results with their new places. */
    public static List<RangeResult> hold(Hdfs hdfs, List<RangeResult> results) throws IOException {
        List<RangeResult> held = new ArrayList<>();
        for (RangeResult result : results) {
            List<Part> parts = new ArrayList<>();
            for (Part part : result.parts()) {
                parts.add(part.kind() == Part.Kind.CURATED ? hold(hdfs, part) : part);
            }
            held.add(new RangeResult(
                    result.range(), result.start(), result.end(), result.rows(), result.rejectsByRule(), parts));
        }
        return held;
    }

    private static Part hold(Hdfs hdfs, Part part) throws IOException {
        String path = path(part);
        if (hdfs.exists(part.path())) {
            hdfs.move(part.path(), path);
        }
        return new Part(Part.Kind.HELD, path, part.rows(), part.bytes());
    }

    /** The place that a part gets when it is held. */
    public static String path(Part part) {
        int name = part.path().lastIndexOf('/') + 1;
        String folder = part.path().substring(CURATED.length(), name);
        return "quarantine/" + folder
                + PART.matcher(part.path().substring(name)).replaceFirst("$1.held.parquet");
    }
}
