package io.landfall.format.value;

import io.landfall.format.value.Vocabulary.Meaning;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the words of titles. Case, numbers and months do not count. */
public final class TitleWords {
    private static final Pattern WORD = Pattern.compile("\\p{L}+");
    private static final List<Meaning> MEASURES = List.of(
            Meaning.SUBJECT,
            Meaning.MONEY,
            Meaning.QUANTITY,
            Meaning.COUNTED,
            Meaning.LEVEL,
            Meaning.RATIO,
            Meaning.PLAN,
            Meaning.ACTUAL,
            Meaning.INCOME,
            Meaning.EXPENSE);

    private TitleWords() {}

    /** Whether some texts have a word for a measure that others lack. */
    public static boolean addsMeasure(List<String> texts, List<String> known) {
        return isMeasure(texts.stream()
                .flatMap(text -> added(text, known).stream())
                .map(MatchResult::group)
                .collect(Collectors.joining(" ")));
    }

    /** Whether a text has a word for a measure. */
    public static boolean isMeasure(String words) {
        return MEASURES.stream().anyMatch(meaning -> Vocabulary.occursIn(meaning, words));
    }

    /** The words of a text that some others lack. */
    private static List<MatchResult> added(String text, List<String> others) {
        Set<String> known = others.stream()
                .flatMap(other -> WORD.matcher(other).results())
                .map(word -> letters(word.group()))
                .collect(Collectors.toSet());
        return WORD.matcher(text)
                .results()
                .filter(word -> !known.contains(letters(word.group())))
                .toList();
    }

    /** Whether a title differs from others only by a place or an office, or is a remark. */
    public static boolean keepsSubject(String title, List<String> first) {
        if (Stream.of(Meaning.CONTINUED, Meaning.FOOTNOTE, Meaning.CONTACT)
                .anyMatch(meaning -> Vocabulary.starts(meaning, title))) {
            return true;
        }
        List<MatchResult> added = added(title, first);
        if (added.isEmpty()) {
            return false;
        }
        if (added.stream().allMatch(word -> Vocabulary.is(Meaning.CONTINUED, word.group()))) {
            return true;
        }
        if (addsPhrase(title, first)) {
            return false;
        }
        String front = title.substring(0, added.get(0).start());
        String before = Vocabulary.wordsOf(front).replaceFirst(".* ", "");
        String after = Vocabulary.wordsOf(
                        title.substring(added.get(added.size() - 1).end()))
                .replaceFirst(" .*", "");
        return Vocabulary.occursIn(Meaning.OFFICE, before + " " + after)
                || Vocabulary.occursIn(Meaning.COMPANY, before + " " + after)
                || Vocabulary.is(Meaning.IN, before)
                || (front.matches(".*\\p{L} ?[,–—-] ") && !Vocabulary.occursIn(Meaning.INDICATOR, before));
    }

    /** Whether a title has a word in lower case that others lack. The name of a place has a capital. */
    public static boolean addsPhrase(String title, List<String> others) {
        return added(title, others).stream()
                .anyMatch(word -> Character.isLowerCase(word.group().charAt(0)));
    }

    /** Whether a title has most words of another, and a name in another place among them: "From Oslo to Bergen", "From Bergen to Oslo". */
    public static boolean reverses(String title, String other) {
        List<String> ours = words(title);
        List<String> theirs = words(other);
        List<String> shared = ours.stream().filter(theirs::contains).toList();
        List<String> reordered = theirs.stream().filter(ours::contains).toList();
        return shared.size() > 2
                && 2 * shared.size() > Math.max(ours.size(), theirs.size())
                && IntStream.range(0, shared.size())
                        .anyMatch(at -> Character.isUpperCase(shared.get(at).charAt(0))
                                && !shared.get(at).equals(reordered.get(at)));
    }

    private static List<String> words(String text) {
        return WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(word -> Vocabulary.month(word) <= 0)
                .distinct()
                .toList();
    }

    /** Whether a text has a year or a month. */
    public static boolean namesPeriod(String text) {
        return text.matches("(?s).*\\d{4}.*")
                || WORD.matcher(text).results().anyMatch(word -> Vocabulary.month(word.group()) > 0);
    }

    /** The letters that count. */
    public static String letters(String text) {
        return WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(word -> Vocabulary.month(word) <= 0)
                .collect(Collectors.joining())
                .toLowerCase(Locale.ROOT);
    }
}
