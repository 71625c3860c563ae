package io.landfall.rows.series;

import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.date.FileDates;
import java.text.Normalizer;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What a path shows about the revision of its file. Unlike a time of modification, that survives copying.
 *
 * @param stem the other words and numbers of the path
 * @param marks the words such as "corrected", less those such as "old"
 * @param number as in "v2"; otherwise 0
 * @param copy as in "(2)"; otherwise 0
 */
public record Revision(List<String> stem, int marks, int number, int copy) {
    /** Files that were copied or uploaded together have times this close, in any order. */
    private static final Duration TOGETHER = Duration.ofMinutes(10);

    private static final Pattern EXTENSIONS = Pattern.compile("(\\.[a-zA-Z]{2,7})(\\.gz|\\.zip)?$");
    private static final Pattern TOKEN = Pattern.compile("\\(\\d{1,2}\\)|\\d+|\\p{Lu}?\\p{Ll}+|\\p{L}+");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,2}");
    private static final Pattern LONG_NUMBER = Pattern.compile("\\d{4,}");

    /** Whether the names show that one version is a corrected copy of another. It is a hint for files that share rows. */
    public static boolean corrects(Version one, Version other) {
        if (one.stored().file().wasCollected()
                || other.stored().file().wasCollected()
                || RelationRules.areOfTwoSenders(one, other)) {
            return false;
        }
        Revision mine = of(one.name());
        Revision theirs = of(other.name());
        boolean hasStem = mine.stem.equals(theirs.stem);
        boolean hasDate = date(one).equals(date(other));
        boolean isOlder = one.modified().plus(TOGETHER).isBefore(other.modified());
        if (mine.marks == theirs.marks && mine.number == theirs.number) {
            return mine.copy > theirs.copy && hasStem && hasDate && !isOlder;
        }
        return mine.marks >= theirs.marks
                && mine.number >= theirs.number
                && (isOlder
                        ? hasStem && hasDate
                        : hasStem || (hasDate && date(one).isPresent()));
    }

    /** Whether a word or a version's number shows that either file corrects the other. "(2)" may be any further download. */
    public static boolean areMarked(Version one, Version other) {
        return of(one.name()).hasOtherMarks(of(other.name()))
                && (corrects(one, other) || corrects(other, one))
                && mayHaveOneSource(one, other);
    }

    public boolean hasOtherMarks(Revision other) {
        return marks != other.marks || number != other.number;
    }

    /** "Harbour final" is no copy of "Station". */
    public static boolean mayHaveOneSource(Version one, Version other) {
        List<String> mine = source(one.name());
        List<String> theirs = source(other.name());
        return mine.containsAll(theirs) || theirs.containsAll(mine);
    }

    /** The words and numbers with which a path names dates, months and years. */
    public static List<String> periods(String path) {
        List<String> periods = new ArrayList<>(of(path).stem);
        of(FileDates.withoutPeriods(path)).stem.forEach(periods::remove);
        return periods;
    }

    /** What the exports of one source have in common: their path without periods and long numbers. Short ones may name senders. */
    public static List<String> source(String path) {
        return of(FileDates.withoutPeriods(path)).stem.stream()
                .filter(token -> !LONG_NUMBER.matcher(token).matches())
                .toList();
    }

    private static Optional<LocalDateTime> date(Version version) {
        return version.facts().date().or(() -> version.facts().span().map(Span::last));
    }

    public static Revision of(String path) {
        String name = EXTENSIONS
                .matcher(Normalizer.normalize(path, Normalizer.Form.NFC))
                .replaceFirst("");
        List<String> tokens =
                TOKEN.matcher(name).results().map(MatchResult::group).toList();
        List<String> stem = new ArrayList<>();
        int marks = 0;
        int number = 0;
        int copy = 0;
        boolean takesNumber = false;
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            boolean isCorrected = Vocabulary.occursIn(Meaning.CORRECTED, token);
            boolean isVersion = Vocabulary.is(Meaning.VERSION, token);
            if (isCorrected) {
                marks++;
            } else if (Vocabulary.occursIn(Meaning.OUTDATED, token)) {
                marks--;
            } else if (token.startsWith("(")) {
                copy = Integer.parseInt(token.substring(1, token.length() - 1));
            } else if (takesNumber && NUMBER.matcher(token).matches()) {
                number = Integer.parseInt(token);
            } else if (!isVersion) {
                stem.add(token.toLowerCase(Locale.ROOT));
            }
            // Several numbers after "corrected" are a date.
            takesNumber = isVersion || (isCorrected && i == tokens.size() - 2);
        }
        return new Revision(List.copyOf(stem), marks, number, copy);
    }
}
