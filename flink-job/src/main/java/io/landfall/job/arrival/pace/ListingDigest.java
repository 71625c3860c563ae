package io.landfall.job.arrival.pace;

import io.landfall.job.arrival.folder.FileKey;
import io.landfall.job.arrival.folder.Inbox;
import java.io.IOException;

/** Passes the entries of a folder on, and adds up hashes of them, by which two listings are compared. */
final class ListingDigest implements Inbox.Visitor {
    private final Inbox.Visitor visitor;
    private long entries;
    private long names;
    private long versions;

    /** What is kept of a listing. */
    record Sums(long entries, long names, long versions) {
        /** Whether it certainly lacks a name of an earlier one. */
        boolean lacksNamesOf(Sums earlier) {
            return names != earlier.names() && entries <= earlier.entries();
        }
    }

    private ListingDigest(Inbox.Visitor visitor) {
        this.visitor = visitor;
    }

    static Sums list(Inbox inbox, String folder, Inbox.Visitor visitor) throws IOException {
        ListingDigest digest = new ListingDigest(visitor);
        inbox.list(folder, digest);
        return new Sums(digest.entries, digest.names, digest.versions);
    }

    private void add(String name) {
        entries++;
        names += FileKey.mix(name.hashCode());
    }

    @Override
    public void file(Inbox.Entry file) {
        add(file.name());
        versions += FileKey.mix(FileKey.version(file) + file.name().hashCode());
        visitor.file(file);
    }

    @Override
    public void folder(String name) {
        add(name);
        visitor.folder(name);
    }

    @Override
    public void unclear(String name, IOException why) {
        add(name);
        visitor.unclear(name, why);
    }
}
