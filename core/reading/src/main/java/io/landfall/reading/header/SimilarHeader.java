package io.landfall.reading.header;

import io.landfall.contract.text.SimilarName;
import io.landfall.format.value.Periods;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.row.HeaderKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares headers word by word. */
final class SimilarHeader {
    private static final Pattern WORD =
            Pattern.compile("\\d+|\\p{Lu}+(?!\\p{Ll})|\\p{Lu}?[\\p{L}&&[^\\p{Lu}]]+|[%\\p{Sc}]");

    /** These units change what a number means. */
    private static final Pattern SCALE = Pattern.compile("(?iu)%|k|m|mn|bn|tsd|mio|тыс|млн|млрд");

    private static final Pattern PER_NUMBER =
            Pattern.compile("(?iu)(?<!\\p{L})(?:per|pro|je|на)[\\h_]?(1(?:[.,\\h]?0){1,9})(?!\\d)");

    private static final int MIN_STEM = 4;
    private static final int MIN_ABBREVIATION = 3;
    private static final int MAX_ENDING = 2;
    private static final int MAX_FURTHER_WORDS = 2;

    private final List<String> words;

    /** Without units, and without particles such as the end of «Кол-во». */
    private final List<String> mainWords;

    private final List<String> numbers;
    private final List<String> units;
    private final HeaderUnit stated;

    /** 100 for a percentage, 1000 for "per 1,000", and so on; empty for other numbers. */
    private final String base;

    private final String key;
    private final boolean isPeriod;

    SimilarHeader(String header) {
        List<String> written =
                WORD.matcher(header).results().map(MatchResult::group).toList();
        words = written.stream().map(HeaderKey::of).toList();
        mainWords = written.stream()
                .filter(word -> SCALE.matcher(word).matches()
                        || (word.length() >= MIN_ABBREVIATION
                                && !Vocabulary.isUnit(word)
                                && Vocabulary.currency(word).isEmpty()))
                .map(HeaderKey::of)
                .toList();
        numbers = written.stream()
                .filter(word -> Character.isDigit(word.charAt(0)) || Vocabulary.month(word) > 0)
                .map(word -> Vocabulary.month(word) > 0 ? "month " + Vocabulary.month(word) : word)
                .map(word -> word.replaceFirst("^0+", ""))
                .toList();
        units = written.stream()
                .skip(1)
                .filter(word ->
                        Vocabulary.isUnit(word) || !Vocabulary.currency(word).isEmpty())
                .map(word -> Vocabulary.currency(word).isEmpty() ? HeaderKey.of(word) : Vocabulary.currency(word))
                .toList();
        stated = HeaderUnit.of(header);
        Matcher per = PER_NUMBER.matcher(header);
        base = per.find()
                ? per.group(1).replaceAll("\\D", "")
                : header.contains("%") ? "100" : header.contains("‰") ? "1000" : "";
        key = HeaderKey.of(header);
        isPeriod = Periods.isPeriod(header);
    }

    /** Whether the two name other periods, numbers or units, so that they are two columns whatever their values. */
    boolean contradicts(SimilarHeader other) {
        return isPeriod
                || other.isPeriod
                || differ(numbers, other.numbers)
                || differ(units, other.units)
                || stated.differsFrom(other.stated)
                || (!base.isEmpty() && !other.base.isEmpty() && !base.equals(other.base));
    }

    /** Whether it names a percentage, or a number per thousand or the like. */
    boolean isRate() {
        return !base.isEmpty();
    }

    private static boolean differ(List<String> some, List<String> others) {
        return !some.containsAll(others) && !others.containsAll(some);
    }

    Likeness likeness(SimilarHeader other) {
        List<String> fewer = words.size() <= other.words.size() ? words : other.words;
        List<String> more = words.size() <= other.words.size() ? other.words : words;
        int further = more.size() - fewer.size();
        if (fewer.isEmpty()) {
            return Likeness.NONE;
        }
        if (further == 0) {
            return areAmong(fewer, more, SimilarHeader::isSameWord)
                    ? Likeness.SAME_WORDS
                    : areAmong(fewer, more, SimilarHeader::isAbbreviated) ? Likeness.ABBREVIATED : Likeness.NONE;
        }
        if (further <= Math.max(MAX_FURTHER_WORDS, fewer.size())
                && areAmong(fewer, more, SimilarHeader::isAbbreviated)) {
            return Likeness.MORE_WORDS;
        }
        return further == 1 && isSameWord(key, other.key) ? Likeness.ABBREVIATED : Likeness.NONE;
    }

    /** Whether neither has a word of its own that could name another measure, as "tax" does. */
    boolean hasSameMainWords(SimilarHeader other) {
        return !mainWords.isEmpty()
                && mainWords.size() == other.mainWords.size()
                && areAmong(mainWords, other.mainWords, SimilarHeader::isAbbreviated);
    }

    private static boolean areAmong(List<String> some, List<String> all, BiPredicate<String, String> isAlike) {
        List<String> left = new ArrayList<>(all);
        List<String> inexact = new ArrayList<>();
        for (String word : some) {
            if (!left.remove(word)) {
                inexact.add(word);
            }
        }
        return inexact.stream()
                .allMatch(word -> left.stream()
                        .filter(candidate -> isAlike.test(word, candidate))
                        .findFirst()
                        .map(left::remove)
                        .orElse(false));
    }

    /** Opposites such as import and export differ at their start, and short words differ in one letter by chance. */
    private static boolean isSameWord(String one, String other) {
        String shorter = one.length() <= other.length() ? one : other;
        String longer = one.length() <= other.length() ? other : one;
        if (shorter.isEmpty() || shorter.charAt(0) != longer.charAt(0) || Character.isDigit(shorter.charAt(0))) {
            return false;
        }
        int stem = 0;
        while (stem < shorter.length() && shorter.charAt(stem) == longer.charAt(stem)) {
            stem++;
        }
        return longer.equals(shorter + "s")
                || (stem >= MIN_STEM && longer.length() - stem <= MAX_ENDING)
                || (longer.length() > MIN_STEM
                        && longer.length() - shorter.length() <= 2
                        && SimilarName.distance(shorter, longer) <= (shorter.length() > 2 * MIN_STEM ? 2 : 1));
    }

    /** The start of a word, or its first and last letters with some between them. */
    private static boolean isAbbreviated(String one, String other) {
        String shorter = one.length() <= other.length() ? one : other;
        String longer = one.length() <= other.length() ? other : one;
        if (shorter.length() < MIN_ABBREVIATION || Character.isDigit(shorter.charAt(0))) {
            return false;
        }
        int found = 0;
        for (int i = 0; i < longer.length() && found < shorter.length(); i++) {
            found += longer.charAt(i) == shorter.charAt(found) ? 1 : 0;
        }
        return longer.startsWith(shorter)
                || isSameWord(shorter, longer)
                || (found == shorter.length()
                        && shorter.length() == MIN_ABBREVIATION
                        && longer.charAt(0) == shorter.charAt(0)
                        && longer.endsWith(shorter.substring(MIN_ABBREVIATION - 1)));
    }
}
