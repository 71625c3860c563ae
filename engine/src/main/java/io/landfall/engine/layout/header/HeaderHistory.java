package io.landfall.engine.layout.header;

import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.HeaderKey;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.format.record.Row;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The headers of several files against time, with the likely renames among them. Two headers are a likely rename if no file has
 * both, and their names or their values are similar. All other columns just come and go.
 */
public final class HeaderHistory {
    /** Values that are kept of a spelling. */
    private static final int MAX_VALUES = 200;

    /** Each pair of headers that come or go is compared, so no rename is proposed among more than this. */
    private static final int MAX_CHANGING = 1_000;

    private final List<File> files;
    private final List<Track> tracks = new ArrayList<>();
    private final List<List<Track>> tracksOfFile = new ArrayList<>();
    private final List<Match> matches = new ArrayList<>();

    /**
     * A field of a file.
     *
     * @param kind what its values are like; {@link CellKind#EMPTY} if nothing is known
     * @param values some of them, as written
     */
    public record Field(String header, CellKind kind, List<String> values) {
        /** Copies the list. */
        public Field {
            values = List.copyOf(values);
        }

        /** With the kind of most of its values. */
        public Field(String header, List<String> values) {
            this(header, SimilarValues.kindOf(values), values);
        }
    }

    /**
     * The header of a file.
     *
     * @param date what it is "as of"; files without one come first, in the given order
     */
    public record File(String name, Optional<LocalDate> date, List<Field> fields) {
        /** Copies the list. */
        public File {
            fields = List.copyOf(fields);
        }
    }

    /**
     * Headers that differ only in case, spaces and punctuation. A header that a file has twice gives two spellings.
     *
     * @param header as the oldest file writes it
     * @param files that have it, by their indexes in the given list, the oldest first
     * @param field its index in the oldest of them
     */
    public record Spelling(String header, List<Integer> files, int field) {}

    /** Why two spellings are likely one column. */
    public enum Reason {
        NAME,
        VALUES
    }

    /**
     * A likely rename.
     *
     * @param isEvident whether the two have the same words, or abbreviations of them
     * @param rivals headers beside the later one whose names are as similar, so that a person should choose
     */
    public record Match(Spelling earlier, Spelling later, Reason reason, boolean isEvident, List<Spelling> rivals) {
        /** Whether it may be a rename in a recording, whose channels come and go, and have values that look alike. */
        public boolean mayBeOneChannel() {
            return (reason == Reason.NAME && hasSameMainWords())
                    || Stream.of(earlier, later).allMatch(name -> Vocabulary.occursIn(Meaning.ELAPSED, name.header()));
        }

        /** Whether the headers differ at most in units and abbreviations. */
        public boolean hasSameMainWords() {
            return new SimilarHeader(earlier.header()).hasSameMainWords(new SimilarHeader(later.header()));
        }
    }

    /** A spelling while it is compared. */
    private static final class Track {
        final int number;
        final String header;
        final int field;
        final Optional<Track> left;
        final List<Integer> files = new ArrayList<>();
        final Set<String> values = new LinkedHashSet<>();
        CellKind kind = CellKind.EMPTY;
        Group group = new Group();

        Track(int number, String header, int field, Optional<Track> left) {
            this.number = number;
            this.header = header;
            this.field = field;
            this.left = left;
        }

        Spelling spelling() {
            return new Spelling(header, List.copyOf(files), field);
        }

        boolean meets(Track other) {
            return group.files.intersects(other.group.files);
        }
    }

    /** The spellings of one column. */
    private static final class Group {
        final BitSet files = new BitSet();
    }

    private record Pair(Track earlier, Track later, int names, boolean values) {
        int distance() {
            return Math.abs(earlier.field - later.field);
        }

        boolean isOpen() {
            return !earlier.meets(later);
        }

        /** Whether only one of the two can hold. */
        boolean excludes(Pair other) {
            return (earlier.group.equals(other.earlier.group) && compete(later, other.later))
                    || (later.group.equals(other.later.group) && compete(earlier, other.earlier))
                    || (earlier.group.equals(other.later.group) && compete(later, other.earlier))
                    || (later.group.equals(other.earlier.group) && compete(earlier, other.later));
        }

        private static boolean compete(Track one, Track other) {
            return !one.group.equals(other.group) && one.meets(other);
        }
    }

    private HeaderHistory(List<File> given) {
        files = List.copyOf(given);
        files.forEach(file -> tracksOfFile.add(new ArrayList<>()));
        Map<String, Track> byKey = new HashMap<>();
        IntStream.range(0, files.size())
                .boxed()
                .sorted(Comparator.comparing(file -> files.get(file).date().orElse(LocalDate.MIN)))
                .forEach(file -> add(file, byKey));
        List<Pair> pairs = pairs();
        matchNames(pairs);
        matchValues(pairs);
    }

    /** Compares the headers of some files. Fields without a header match only each other, in their order. */
    public static HeaderHistory of(List<File> files) {
        return new HeaderHistory(files);
    }

    /** Compares an earlier header with a later one. */
    public static HeaderHistory of(List<Field> earlier, List<Field> later) {
        return of(List.of(new File("", Optional.empty(), earlier), new File("", Optional.empty(), later)));
    }

    /** For each of some later fields the index of the earlier one that it is or likely continues, or else -1. */
    public static List<Integer> continued(List<Field> earlier, List<Field> later) {
        List<List<Track>> both = of(earlier, later).tracksOfFile;
        List<Group> columns = both.get(0).stream().map(track -> track.group).toList();
        return both.get(1).stream().map(track -> columns.indexOf(track.group)).toList();
    }

    /** The fields of a header, with their values in the first rows below it. */
    public static List<Field> fields(List<String> header, List<Row> below) {
        List<Row> rows = below.stream()
                .filter(row -> row.filled() >= Math.min(2, header.size()))
                .limit(MAX_VALUES)
                .toList();
        return IntStream.range(0, header.size())
                .mapToObj(field -> new Field(
                        header.get(field),
                        rows.stream()
                                .map(row -> row.text(field))
                                .filter(text -> !text.isEmpty())
                                .toList()))
                .toList();
    }

    /** The proposed renames, the likeliest first. */
    public List<Match> matches() {
        return List.copyOf(matches);
    }

    private void add(int file, Map<String, Track> byKey) {
        Map<String, Integer> seen = new HashMap<>();
        List<Track> ofFile = tracksOfFile.get(file);
        for (Field field : files.get(file).fields()) {
            String key = HeaderKey.of(field.header());
            Track track = byKey.computeIfAbsent(key + " " + seen.merge(key, 1, Integer::sum), any -> {
                Optional<Track> left = ofFile.isEmpty() ? Optional.empty() : Optional.of(ofFile.get(ofFile.size() - 1));
                tracks.add(new Track(tracks.size(), field.header(), ofFile.size(), left));
                return tracks.get(tracks.size() - 1);
            });
            ofFile.add(track);
            track.files.add(file);
            track.group.files.set(file);
            track.kind = track.kind == CellKind.EMPTY ? field.kind() : track.kind;
            for (int i = 0; i < field.values().size() && track.values.size() < MAX_VALUES; i++) {
                String value = field.values().get(i).strip();
                if (!value.isEmpty()) {
                    track.values.add(value);
                }
            }
        }
    }

    /** The pairs that no file has together, and that are similar in any way. */
    private List<Pair> pairs() {
        List<Track> changing = tracks.stream()
                .filter(track -> track.files.size() < files.size() && !track.header.isBlank())
                .toList();
        if (changing.size() > MAX_CHANGING) {
            return List.of();
        }
        List<SimilarHeader> names =
                changing.stream().map(track -> new SimilarHeader(track.header)).toList();
        List<SimilarValues> values = changing.stream()
                .map(track -> new SimilarValues(track.kind, track.values))
                .toList();
        List<Pair> pairs = new ArrayList<>();
        for (int later = 1; later < changing.size(); later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                if (changing.get(earlier).meets(changing.get(later))
                        || names.get(earlier).contradicts(names.get(later))) {
                    continue;
                }
                int byName = names.get(earlier).likeness(names.get(later));
                Pair pair = new Pair(
                        changing.get(earlier),
                        changing.get(later),
                        byName == SimilarHeader.SAME_WORDS
                                        || values.get(earlier).allows(values.get(later))
                                ? byName
                                : 0,
                        values.get(earlier).resembles(values.get(later)));
                if (pair.names > 0 || pair.values) {
                    pairs.add(pair);
                }
            }
        }
        return pairs;
    }

    private void matchNames(List<Pair> pairs) {
        List<Pair> similar = pairs.stream()
                .filter(pair -> pair.names > 0)
                .sorted(Comparator.comparingInt((Pair pair) -> -pair.names)
                        .thenComparing(pair -> !pair.values)
                        .thenComparingInt(Pair::distance))
                .toList();
        for (Pair pair : similar) {
            if (pair.isOpen()) {
                join(
                        pair,
                        Reason.NAME,
                        similar.stream()
                                .filter(other -> other.earlier.number == pair.earlier.number
                                        && other.names == pair.names
                                        && other.isOpen()
                                        && pair.excludes(other))
                                .map(other -> other.later.spelling())
                                .toList());
            }
        }
    }

    /** Values say something only if no other column has such values. A likeness in kind or size also needs the same place. */
    private void matchValues(List<Pair> pairs) {
        List<Pair> similar =
                pairs.stream().filter(pair -> pair.values && pair.isOpen()).toList();
        Map<Group, List<Pair>> ofGroup = new HashMap<>();
        for (Pair pair : similar) {
            ofGroup.computeIfAbsent(pair.earlier.group, any -> new ArrayList<>())
                    .add(pair);
            ofGroup.computeIfAbsent(pair.later.group, any -> new ArrayList<>()).add(pair);
        }
        BiPredicate<Pair, Track> isAlone = (pair, track) ->
                ofGroup.getOrDefault(track.group, List.of()).stream().noneMatch(pair::excludes);
        List<Pair> clear = similar.stream()
                .filter(pair -> isAlone.test(pair, pair.earlier) && isAlone.test(pair, pair.later))
                .toList();
        for (Pair pair : clear) {
            if (pair.isOpen() && (isInPlace(pair) || SimilarValues.overlap(pair.earlier.values, pair.later.values))) {
                join(pair, Reason.VALUES, List.of());
            }
        }
        for (Pair pair : clear) {
            if (pair.isOpen() && mayHaveMoved(pair)) {
                join(pair, Reason.VALUES, List.of());
            }
        }
    }

    /** Places say nothing about the only dates of a table, or if its other columns have changed their order. */
    private boolean mayHaveMoved(Pair pair) {
        List<Track> before = tracksOfFile.get(pair.earlier.files.get(pair.earlier.files.size() - 1));
        List<Track> after = tracksOfFile.get(pair.later.files.get(0));
        if (pair.earlier.kind == CellKind.TIME
                && Stream.concat(before.stream(), after.stream())
                                .filter(track -> track.kind == CellKind.TIME || track.kind == CellKind.EMPTY)
                                .count()
                        == 2) {
            return true;
        }
        List<Group> one = before.stream().map(track -> track.group).toList();
        List<Group> other = after.stream().map(track -> track.group).toList();
        return one.size() == other.size()
                && !one.stream()
                        .filter(other::contains)
                        .toList()
                        .equals(other.stream().filter(one::contains).toList());
    }

    private static boolean isInPlace(Pair pair) {
        return pair.distance() == 0
                || pair.earlier.left.map(left -> left.group).equals(pair.later.left.map(left -> left.group));
    }

    private void join(Pair pair, Reason reason, List<Spelling> rivals) {
        matches.add(new Match(
                pair.earlier.spelling(),
                pair.later.spelling(),
                reason,
                pair.names >= SimilarHeader.ABBREVIATED,
                rivals));
        Group kept = pair.earlier.group;
        Group gone = pair.later.group;
        kept.files.or(gone.files);
        tracks.stream().filter(track -> track.group.equals(gone)).forEach(track -> track.group = kept);
    }
}
