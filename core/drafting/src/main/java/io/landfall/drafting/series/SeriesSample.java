package io.landfall.drafting.series;

import io.landfall.drafting.sample.SomeRows;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The files on which series are tried. Their number is limited, so that a large folder takes little longer than a small one.
 *
 * @param ofSenders the files of each sender, the oldest first
 * @param isAll whether it has all rows of all files
 */
record SeriesSample(List<List<SeenFile>> ofSenders, boolean isAll) {
    private static final int MAX_FILES = 40;
    private static final int MAX_OTHER_NAMES = 10;
    private static final int MAX_READ_AGAIN = 3;

    /** About so many rows are compared of a file that is too long to be read whole. */
    private static final int THINNED_ROWS = 10_000;

    private static final int THINNED_BYTES = 2 << 20;

    /** A file is compared with so many before it. */
    private static final int MAX_NEIGHBOURS = 6;

    private static final Comparator<SeenFile> BY_DATE = Comparator.comparing(
                    (SeenFile file) -> file.date().orElse(LocalDate.MAX))
            .thenComparing(file -> file.span().map(SeenFile.Span::last).orElse(LocalDate.MIN))
            .thenComparingInt(file -> file.revision().marks())
            .thenComparingInt(file -> file.revision().number())
            .thenComparingInt(file -> file.revision().copy())
            .thenComparing(file -> file.sample().file().arrivedAt())
            .thenComparing(file -> file.sample().name());

    static SeriesSample of(List<SeenFile> files, DraftSenders senders) throws IOException {
        List<SeenFile> sorted = bySender(files, senders).stream()
                .flatMap(List::stream)
                .filter(file -> file.sample().rows() > 0)
                .toList();
        List<Integer> sharing = IntStream.range(1, sorted.size())
                .filter(at -> senders.of(sorted.get(at)).equals(senders.of(sorted.get(at - 1)))
                        && sorted.get(at).sharesTime(sorted.get(at - 1)))
                .boxed()
                .toList();
        List<Integer> goingOn = sharing.stream()
                .filter(at -> sorted.get(at).overtakes(sorted.get(at - 1)))
                .toList();
        List<SeenFile> taken = new ArrayList<>();
        if (2 * goingOn.size() >= sorted.size() - bySender(files, senders).size()
                && goingOn.stream().anyMatch(at -> !sorted.get(at).isWhole())) {
            // The first rows of two long exports may have no day in common.
            taken.addAll(readAgain(last(neighbours(sorted, goingOn), MAX_READ_AGAIN)));
        } else if (sorted.size() <= MAX_FILES) {
            taken.addAll(sorted);
        } else {
            Set<SeenFile> some = new LinkedHashSet<>(last(neighbours(sorted, sharing), MAX_FILES / 2));
            last(sorted, MAX_FILES / 2).forEach(some::add);
            Map<List<String>, SeenFile> ofNames = new HashMap<>();
            neighbours(sorted, sharing).forEach(file -> ofNames.put(file.family(), file));
            ofNames.values().stream().sorted(BY_DATE).limit(MAX_OTHER_NAMES).forEach(some::add);
            taken.addAll(some);
        }
        return new SeriesSample(
                bySender(taken, senders),
                taken.size() == sorted.size() && taken.stream().allMatch(SeenFile::isWhole));
    }

    private static List<SeenFile> readAgain(List<SeenFile> files) throws IOException {
        boolean areThinned = files.stream().anyMatch(file -> SomeRows.areNeededOf(file.sample()))
                && files.stream().allMatch(file -> SomeRows.canBeReadOf(file.sample()));
        long oneIn = 1
                + files.stream()
                        .map(SeenFile::sample)
                        .mapToLong(file -> Math.max(
                                file.rows() / THINNED_ROWS,
                                file.file().original().length() / THINNED_BYTES))
                        .max()
                        .orElse(0);
        List<SeenFile> longer = new ArrayList<>();
        for (SeenFile file : files) {
            longer.add(areThinned ? file.thinned(oneIn) : file.withMoreRows());
        }
        return longer;
    }

    private static List<List<SeenFile>> bySender(List<SeenFile> files, DraftSenders senders) {
        Map<String, List<SeenFile>> groups = new TreeMap<>();
        files.stream()
                .sorted(BY_DATE)
                .forEach(file -> groups.computeIfAbsent(senders.of(file), any -> new ArrayList<>())
                        .add(file));
        return List.copyOf(groups.values());
    }

    /** The files at some places, each with the one before it. */
    private static List<SeenFile> neighbours(List<SeenFile> files, List<Integer> places) {
        return places.stream()
                .flatMap(at -> files.subList(at - 1, at + 1).stream())
                .distinct()
                .toList();
    }

    private static List<SeenFile> last(List<SeenFile> files, int count) {
        return files.subList(Math.max(0, files.size() - count), files.size());
    }

    List<SeenFile> files() {
        return ofSenders.stream().flatMap(List::stream).toList();
    }

    /** Whether most files reach back over more than the last day of their sender's file before. */
    boolean mostShareTime() {
        long sharing = ofSenders.stream()
                .mapToLong(files -> IntStream.range(1, files.size())
                        .filter(at -> files.get(at).overtakes(files.get(at - 1)))
                        .count())
                .sum();
        return 2 * sharing > files().size();
    }

    /** Rows with a stated key are the same records, whatever their dates. */
    List<FilePair> pairs(DraftKey key) {
        List<FilePair> pairs = new ArrayList<>();
        for (List<SeenFile> files : ofSenders) {
            for (int at = 1; at < files.size(); at++) {
                SeenFile later = files.get(at);
                List<SeenFile> before = files.subList(0, at).stream()
                        .filter(file -> file.sharesTime(later)
                                || (key.isStated() && later.time().isEmpty()))
                        .sorted(Comparator.comparing(file -> file.family().equals(later.family())))
                        .toList();
                last(before, MAX_NEIGHBOURS)
                        .forEach(earlier ->
                                FilePair.of(earlier, later, key.columns()).ifPresent(pairs::add));
            }
        }
        return pairs;
    }

    /** The share of the files that are the later one of such a pair, without the first of each sender and name. */
    double share(List<FilePair> pairs, Predicate<FilePair> holds) {
        long firsts = ofSenders.stream()
                .mapToLong(
                        files -> files.stream().map(SeenFile::family).distinct().count())
                .sum();
        long count =
                pairs.stream().filter(holds).map(FilePair::later).distinct().count();
        return Math.min(1, count / (double) Math.max(1, files().size() - firsts));
    }
}
