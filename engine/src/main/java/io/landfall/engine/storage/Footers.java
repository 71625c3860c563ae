package io.landfall.engine.storage;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Part;
import io.landfall.engine.hdfs.Hdfs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** What the footers of parts say, each read once. */
public final class Footers {
    private final Hdfs hdfs;
    private final Map<String, Read> footers = new HashMap<>();

    /** Reads parts on this file system. */
    public Footers(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /**
     * A footer.
     *
     * @param agrees whether the part has as many rows as it says to have of all files
     * @param files how many of each file, by what was written behind the rows
     */
    private record Read(boolean agrees, FooterRows files) {}

    /**
     * Rows of a generation in a part.
     *
     * @return -1 if the footer contradicts itself
     */
    public long rows(Part part, FileRef file) throws IOException {
        Read footer = read(part);
        return footer.agrees() ? footer.files().of(file.key()) : -1;
    }

    /** Whether a part has rows of this generation only. */
    public boolean isOf(Part part, FileRef file) throws IOException {
        FooterRows files = read(part).files();
        return files.of(file.key()) == files.all();
    }

    private Read read(Part part) throws IOException {
        Read known = footers.get(part.path());
        if (known == null) {
            PartFooter footer = footer(part);
            FooterRows files = FooterRows.read(footer.metadata());
            known = new Read(files.all() == footer.rows(), files);
            footers.put(part.path(), known);
        }
        return known;
    }

    private PartFooter footer(Part part) throws IOException {
        try {
            return PartFooter.read(hdfs, part.path());
        } catch (FileNotFoundException e) {
            if (part.kind() == Part.Kind.CURATED && hdfs.exists(HeldParts.path(part))) {
                return PartFooter.read(hdfs, HeldParts.path(part)); // held before a failure
            }
            throw e;
        }
    }
}
