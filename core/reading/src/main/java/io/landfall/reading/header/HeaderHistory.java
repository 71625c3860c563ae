package io.landfall.reading.header;

import io.landfall.audit.folder.ColumnValues;
import io.landfall.contract.dataset.Column;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The one matcher of columns: the headers of several files against time, with the likely renames among them. Each pair of headers
 * that no file has both is scored by its {@link Likeness}, and the best pairs that don't exclude each other are taken. All other
 * columns just come and go.
 */
public final class HeaderHistory {
    /** Rows that are compared of a file. */
    private static final int MAX_VALUES = 200;

    /** A column that ends is compared by so many of its last files, and one that begins by its first. */
    private static final int NEIGHBOURS = 3;

    /** Each pair of headers that come or go is compared, so no rename is proposed among more than this. */
    private static final int MAX_CHANGING = 1_000;

    private static final Pattern YEAR = Pattern.compile("(?<!\\d)(?:19|20)\\d\\d(?!\\d)");

    private final List<File> files;
    private final List<Track> tracks = new ArrayList<>();
    private final List<List<Track>> tracksOfFile = new ArrayList<>();
    private final List<Match> matches = new ArrayList<>();
    private final Map<Track, List<Pair>> pairsOfTrack = new HashMap<>();
    private final Map<List<Integer>, Boolean> reordered = new HashMap<>();

    /**
     * A field of a file.
     *
     * @param kind what its values are like; {@link CellKind#EMPTY} if nothing is known
     * @param values some of them, as written
     * @param isSummed whether its column is added up
     */
    public record Field(String header, CellKind kind, List<String> values, boolean isSummed) {
        public Field {
            values = List.copyOf(values);
        }

        /** One that is not added up. */
        public Field(String header, CellKind kind, List<String> values) {
            this(header, kind, values, false);
        }

        /** With the kind of most of its values. */
        public Field(String header, List<String> values) {
            this(header, CellKind.valueOf(ColumnValues.kindOf(values).name()), values);
        }

        /** Fields of which only the headers are known. */
        public static List<Field> named(Collection<String> headers) {
            return headers.stream().map(header -> new Field(header, List.of())).toList();
        }

        /** The same, as one that is added up or not. */
        public Field summed(boolean isAddedUp) {
            return new Field(header, kind, values, isAddedUp);
        }

        ColumnValues compared() {
            return new ColumnValues(ColumnValues.Kind.valueOf(kind.name()), values);
        }

        /** A column with its values in a stored file, by the names of columns. */
        static Field of(Column column, Map<String, List<String>> stored) {
            return new Field(
                    column.source(), CellKind.of(column.type()), stored.getOrDefault(column.name(), List.of()));
        }

        /** Whether one of some other fields continues this column as well as the field that has its name below a group. */
        public boolean isContested(Field named, List<Field> others) {
            int own = Likeness.MORE_WORDS.weight + Likeness.ofValues(this, named).weight;
            return others.stream()
                    .anyMatch(other ->
                            Likeness.ofWords(this, other).weight + Likeness.ofValues(this, other).weight >= own);
        }
    }

    /**
     * The header of a file.
     *
     * @param date what it is "as of"; files without one come first, in the given order
     */
    public record File(String name, Optional<LocalDate> date, List<Field> fields) {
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

    /** Why two spellings may be one column. */
    public enum Reason {
        /** The same words, or abbreviations of them. */
        EVIDENT,
        NAME,
        VALUES,
        /** Too little speaks for it. But one of them is added up, and must not be split without a question. */
        GUESS;

        boolean isByName() {
            return this == EVIDENT || this == NAME;
        }
    }

    /**
     * A possible rename.
     *
     * @param rivals headers beside the later one that fit about as well, so that a person should choose
     */
    public record Match(Spelling earlier, Spelling later, Reason reason, List<Spelling> rivals) {
        /** Whether it may be a rename in a recording, whose channels come and go, and have values that look alike. */
        public boolean mayBeOneChannel() {
            return (reason.isByName() && hasSameMainWords())
                    || Stream.of(earlier, later).allMatch(name -> Vocabulary.occursIn(Meaning.ELAPSED, name.header()));
        }

        /** Whether the headers differ at most in units and abbreviations. */
        public boolean hasSameMainWords() {
            return new SimilarHeader(earlier.header()).hasSameMainWords(new SimilarHeader(later.header()));
        }
    }

    /** A spelling while it is compared. */
    private static final class Track {
        final String header;
        final int field;
        final Optional<Track> left;
        final List<Integer> files = new ArrayList<>();
        final List<Field> fields = new ArrayList<>();
        CellKind kind = CellKind.EMPTY;
        Group group = new Group();

        Track(String header, int field, Optional<Track> left) {
            this.header = header;
            this.field = field;
            this.left = left;
        }

        Spelling spelling() {
            return new Spelling(header, List.copyOf(files), field);
        }

        ColumnValues values(boolean atItsEnd) {
            List<String> values = IntStream.range(0, Math.min(NEIGHBOURS, fields.size()))
                    .mapToObj(n -> fields.get(atItsEnd ? fields.size() - 1 - n : n))
                    .flatMap(each -> each.values().stream())
                    .toList();
            return new Field(header, kind, values).compared();
        }

        boolean isSummed() {
            return fields.get(0).isSummed();
        }

        boolean meets(Track other) {
            return group.files.intersects(other.group.files);
        }
    }

    /** The spellings of one column. */
    private static final class Group {
        final BitSet files = new BitSet();
    }

    private record Pair(Track earlier, Track later, Likeness words, Likeness values) {
        /** The score without the place. */
        int evidence() {
            boolean isSummed = earlier.isSummed() && values.weight > 0 && values != Likeness.PLAUSIBLE;
            return words.weight + values.weight + (isSummed ? Likeness.SUMMED.weight : 0);
        }

        boolean maySplitSum() {
            return (earlier.isSummed() || later.isSummed())
                    && earlier.kind == CellKind.NUMBER
                    && later.kind == CellKind.NUMBER;
        }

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
        // A match may settle the place or the rivals of a pair that came before it.
        pairs.forEach(this::takeIfLikely);
        pairs.forEach(this::takeIfLikely);
        for (Pair pair : pairs) {
            if (pair.isOpen() && pair.maySplitSum()) {
                join(pair, Reason.GUESS);
            }
        }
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

    /** How many of some headers are among others in another spelling, such as with a typing error. */
    public static long respelled(List<String> some, List<String> others) {
        return of(withoutValues(some), withoutValues(others)).matches.stream()
                .filter(match -> match.reason() == Reason.EVIDENT)
                .count();
    }

    private static List<Field> withoutValues(List<String> headers) {
        return headers.stream().map(header -> new Field(header, List.of())).toList();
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

    /** The possible renames, the likeliest first. */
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
                tracks.add(new Track(field.header(), ofFile.size(), left));
                return tracks.get(tracks.size() - 1);
            });
            ofFile.add(track);
            track.files.add(file);
            track.group.files.set(file);
            track.kind = track.kind == CellKind.EMPTY ? field.kind() : track.kind;
            track.fields.add(field);
        }
    }

    /** The pairs that no file has together, and that may become a match; the best first. */
    private List<Pair> pairs() {
        List<Track> changing = tracks.stream()
                .filter(track -> track.files.size() < files.size() && !track.header.isBlank())
                .toList();
        if (changing.size() > MAX_CHANGING) {
            return List.of();
        }
        List<SimilarHeader> names =
                changing.stream().map(track -> new SimilarHeader(track.header)).toList();
        List<ColumnValues> ends =
                changing.stream().map(track -> track.values(true)).toList();
        List<ColumnValues> starts =
                changing.stream().map(track -> track.values(false)).toList();
        List<Pair> pairs = new ArrayList<>();
        for (int later = 1; later < changing.size(); later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                if (changing.get(earlier).meets(changing.get(later))
                        || (names.get(earlier).contradicts(names.get(later))
                                && !areOnlyDates(changing.get(earlier), changing.get(later)))) {
                    continue;
                }
                Pair pair = new Pair(
                        changing.get(earlier),
                        changing.get(later),
                        names.get(earlier).likeness(names.get(later)),
                        Likeness.of(ends.get(earlier).compare(starts.get(later))));
                boolean mayBeGuessed = pair.maySplitSum()
                        && names.get(earlier).isRate() == names.get(later).isRate();
                if (pair.evidence() + Likeness.IN_PLACE.weight >= Likeness.LIKELY || mayBeGuessed) {
                    pairs.add(pair);
                    Stream.of(pair.earlier, pair.later)
                            .forEach(track -> pairsOfTrack
                                    .computeIfAbsent(track, any -> new ArrayList<>())
                                    .add(pair));
                }
            }
        }
        pairs.sort(Comparator.comparingInt((Pair pair) -> -pair.evidence())
                .thenComparingInt(pair -> -pair.words.weight)
                .thenComparing(pair -> !isInPlace(pair))
                .thenComparingInt(Pair::distance));
        return Collections.unmodifiableList(pairs);
    }

    /** The header above the only dates of a table often names their period, such as "Launches 2024". */
    private boolean areOnlyDates(Track one, Track other) {
        return one.field == other.field
                && Stream.of(one, other)
                        .allMatch(track -> track.kind == CellKind.TIME
                                && YEAR.matcher(track.header).find()
                                && tracksOfFile.get(track.files.get(0)).stream()
                                                .filter(each -> each.kind == CellKind.TIME)
                                                .count()
                                        == 1);
    }

    private int score(Pair pair) {
        return pair.evidence() + (isInPlace(pair) || mayHaveMoved(pair) ? Likeness.IN_PLACE.weight : 0);
    }

    /** Values alone say something only if no other column has such values. For a sum, the place may decide among these. */
    private void takeIfLikely(Pair pair) {
        if (!pair.isOpen() || score(pair) < Likeness.LIKELY) {
            return;
        }
        if (pair.words.weight >= Likeness.ABBREVIATED.weight) {
            join(pair, pair.values == Likeness.OTHER_SIZE ? Reason.NAME : Reason.EVIDENT);
        } else if (pair.words != Likeness.NONE) {
            join(pair, pair.values == Likeness.OTHER_SIZE && pair.maySplitSum() ? Reason.GUESS : Reason.NAME);
        } else if (Stream.concat(rivals(pair, pair.earlier), rivals(pair, pair.later))
                .allMatch(rival -> pair.earlier.isSummed() && score(rival) < score(pair))) {
            join(pair, Reason.VALUES);
        }
    }

    /** The pairs of a spelling that exclude a pair and are as good. Among equal words, only strong values decide. */
    private Stream<Pair> rivals(Pair pair, Track track) {
        int margin = pair.words == Likeness.NONE ? 0 : Likeness.LIKE_VALUES.weight - Likeness.SAME_KIND.weight;
        return pairsOfTrack.getOrDefault(track, List.of()).stream()
                .filter(other ->
                        other.words.weight >= pair.words.weight && other.evidence() >= pair.evidence() - margin)
                .filter(other -> other.isOpen() && pair.excludes(other));
    }

    /** Places say nothing about the only dates of a table, or if its other columns have changed their order. */
    private boolean mayHaveMoved(Pair pair) {
        int last = pair.earlier.files.get(pair.earlier.files.size() - 1);
        int next = pair.later.files.get(0);
        List<Track> before = tracksOfFile.get(last);
        List<Track> after = tracksOfFile.get(next);
        if (pair.earlier.kind == CellKind.TIME
                && Stream.concat(before.stream(), after.stream())
                                .filter(track -> track.kind == CellKind.TIME || track.kind == CellKind.EMPTY)
                                .count()
                        == 2) {
            return true;
        }
        return before.size() == after.size()
                && reordered.computeIfAbsent(
                        List.of(last, next),
                        any -> !before.stream()
                                .filter(after::contains)
                                .toList()
                                .equals(after.stream().filter(before::contains).toList()));
    }

    private static boolean isInPlace(Pair pair) {
        return pair.distance() == 0
                || pair.earlier.left.map(left -> left.group).equals(pair.later.left.map(left -> left.group));
    }

    private void join(Pair pair, Reason reason) {
        List<Spelling> rivals = rivals(pair, pair.earlier)
                .filter(other -> other.earlier.equals(pair.earlier))
                .map(other -> other.later.spelling())
                .toList();
        matches.add(new Match(pair.earlier.spelling(), pair.later.spelling(), reason, rivals));
        Group kept = pair.earlier.group;
        Group gone = pair.later.group;
        kept.files.or(gone.files);
        tracks.stream().filter(track -> track.group.equals(gone)).forEach(track -> track.group = kept);
    }
}
