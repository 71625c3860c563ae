package io.landfall.history.unusual;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The files of a dataset by date: the usual ones, those in doubt, and those of the current unit that are not judged yet. */
public final class Baseline {
    /** Two years of monthly files. */
    public static final int MAX_FILES = 24;

    /** Fewer files show no habit. */
    public static final int MIN_FILES = 3;

    private final Timeline all = new Timeline();
    private final Map<Optional<String>, Timeline> bySender = new HashMap<>();
    private final Map<Profile, Doubted> doubts = new TreeMap<>(Profile.BY_DATE);

    private static final class Timeline {
        private final NavigableSet<Profile> every = new TreeSet<>(Profile.BY_DATE);
        private final NavigableSet<Profile> usual = new TreeSet<>(Profile.BY_DATE);
        private final NavigableSet<Profile> undoubtedByArrival = new TreeSet<>(Profile.BY_ARRIVAL);
    }

    /** Adds a file that is still to be judged. */
    public void expect(Profile file) {
        for (Timeline line : linesOf(file)) {
            line.every.add(file);
            line.undoubtedByArrival.add(file);
        }
    }

    /** Adds a file that looked usual, or that someone has confirmed. */
    public void add(Profile file) {
        expect(file);
        linesOf(file).forEach(line -> line.usual.add(file));
    }

    /** Adds a file that looked unusual. */
    public void add(Doubted doubt) {
        doubts.put(doubt.profile(), doubt);
        for (Timeline line : linesOf(doubt.profile())) {
            line.every.add(doubt.profile());
            line.undoubtedByArrival.remove(doubt.profile());
        }
    }

    /** Files of an unknown sender are compared with all. */
    private List<Timeline> linesOf(Profile file) {
        return file.sender().isEmpty() ? List.of(all) : List.of(all, own(file));
    }

    private Timeline own(Profile file) {
        return file.sender().isEmpty() ? all : bySender.computeIfAbsent(file.sender(), any -> new Timeline());
    }

    /** The nearest usual files of a file's sender, or those of all senders while that one has sent few. The latest is first. */
    public List<Profile> peersOf(Profile file) {
        List<Profile> own = around(file, own(file).usual);
        return own.size() >= MIN_FILES || file.sender().isEmpty() ? own : merged(around(file, all.usual), own);
    }

    /** The same with the files of the unit that follow it. */
    List<Profile> withFollowing(Profile file, List<Profile> peers) {
        return merged(
                peers,
                take(all.every.tailSet(file, false).iterator(), MAX_FILES - peers.size()).stream()
                        .filter(this::isExpected)
                        .toList());
    }

    /** The files of its sender before it, usual or not; the nearest is first. */
    List<Profile> before(Profile file) {
        return take(own(file).every.headSet(file, false).descendingIterator(), MAX_FILES);
    }

    /** The files of its sender after it, usual or not; the nearest is first. */
    List<Profile> after(Profile file) {
        return take(own(file).every.tailSet(file, false).iterator(), MAX_FILES);
    }

    /** The nearest files of other senders, usual or not. */
    List<Profile> ofOtherSenders(Profile file) {
        return around(file, all.every).stream()
                .filter(other -> other.sender().isPresent() && !other.sender().equals(file.sender()))
                .toList();
    }

    /** The files in no doubt that arrived before it: of its sender, if there are any. The last is first. */
    List<Profile> arrivedBefore(Profile file) {
        Timeline line = own(file).undoubtedByArrival.lower(file) == null ? all : own(file);
        return take(line.undoubtedByArrival.headSet(file, false).descendingIterator(), MAX_FILES);
    }

    Optional<Profile> arrivedNext(Profile file) {
        return Optional.ofNullable(own(file).undoubtedByArrival.higher(file));
    }

    Optional<Doubted> doubtOf(Profile file) {
        return Optional.ofNullable(doubts.get(file));
    }

    boolean isUsual(Profile file) {
        return all.usual.contains(file);
    }

    boolean isExpected(Profile file) {
        return !isUsual(file) && !doubts.containsKey(file);
    }

    /** Half of them from each side, as far as it has any. */
    private static List<Profile> around(Profile file, NavigableSet<Profile> files) {
        List<Profile> before = take(files.headSet(file, false).descendingIterator(), MAX_FILES);
        List<Profile> after =
                take(files.tailSet(file, false).iterator(), Math.max(MAX_FILES / 2, MAX_FILES - before.size()));
        Collections.reverse(after);
        after.addAll(before.subList(0, Math.min(before.size(), MAX_FILES - after.size())));
        return after;
    }

    private static List<Profile> merged(Collection<Profile> some, Collection<Profile> others) {
        NavigableSet<Profile> both = new TreeSet<>(Profile.BY_DATE.reversed());
        Stream.of(some, others).forEach(both::addAll);
        return List.copyOf(both);
    }

    private static List<Profile> take(Iterator<Profile> files, int max) {
        List<Profile> taken = new ArrayList<>(max);
        while (taken.size() < max && files.hasNext()) {
            taken.add(files.next());
        }
        return taken;
    }
}
