package io.landfall.engine.unusual;

import io.landfall.contract.layout.FileRef;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The usual files of a dataset, of which the newest are what another file is compared with. */
public final class Baseline {
    /** Two years of monthly files. */
    public static final int MAX_FILES = 24;

    /** Fewer files show no habit. */
    public static final int MIN_FILES = 3;

    private final Standing standing;
    private final NavigableSet<Profile> all = new TreeSet<>(Profile.ORDER.reversed());
    private final Map<Optional<String>, NavigableSet<Profile>> bySender = new HashMap<>();

    /** Knows which files were withdrawn or replaced. */
    @FunctionalInterface
    public interface Standing {
        /** Whether the rows of a generation still count. */
        boolean counts(FileRef file) throws IOException;
    }

    /** Starts without files. */
    public Baseline(Standing standing) {
        this.standing = standing;
    }

    /** Adds a file that looked usual, or that someone has confirmed. */
    public void add(Profile file) {
        all.add(file);
        ofSender(file).add(file);
    }

    private NavigableSet<Profile> ofSender(Profile file) {
        return bySender.computeIfAbsent(file.sender(), any -> new TreeSet<>(all.comparator()));
    }

    /** The newest files of a file's sender, or those of all senders while that one has sent few. The newest is first. */
    public List<Profile> peersOf(Profile file) throws IOException {
        if (file.sender().isEmpty()) {
            return newest(all);
        }
        List<Profile> own = newest(ofSender(file));
        return own.size() >= MIN_FILES
                ? own
                : Stream.concat(newest(all).stream(), own.stream()).distinct().toList();
    }

    private List<Profile> newest(NavigableSet<Profile> files) throws IOException {
        List<Profile> newest = new ArrayList<>(MAX_FILES);
        for (Profile file : files) {
            if (newest.size() == MAX_FILES) {
                break;
            }
            if (standing.counts(file.file())) {
                newest.add(file);
            }
        }
        return newest;
    }
}
