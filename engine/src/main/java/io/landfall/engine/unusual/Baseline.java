package io.landfall.engine.unusual;

import io.landfall.contract.layout.FileRef;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The usual files of a dataset, of which the newest are what another file is compared with. */
public final class Baseline {
    /** Two years of monthly files. */
    public static final int MAX_FILES = 24;

    /** Fewer files show no habit. */
    public static final int MIN_FILES = 3;

    private final Standing standing;
    private final List<Profile> all = new ArrayList<>();
    private final Map<Optional<String>, List<Profile>> bySender = new HashMap<>();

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
        insert(all, file);
        insert(ofSender(file), file);
    }

    /** Keeps the earliest first. Most files come in their order. */
    private static void insert(List<Profile> files, Profile file) {
        int place = files.size();
        while (place > 0 && Profile.ORDER.compare(files.get(place - 1), file) > 0) {
            place--;
        }
        files.add(place, file);
    }

    private List<Profile> ofSender(Profile file) {
        return bySender.computeIfAbsent(file.sender(), any -> new ArrayList<>());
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

    private List<Profile> newest(List<Profile> files) throws IOException {
        List<Profile> newest = new ArrayList<>(MAX_FILES);
        for (int place = files.size() - 1; place >= 0 && newest.size() < MAX_FILES; place--) {
            Profile file = files.get(place);
            if (standing.counts(file.file())) {
                newest.add(file);
            }
        }
        return newest;
    }
}
