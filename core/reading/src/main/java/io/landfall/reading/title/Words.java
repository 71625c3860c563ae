package io.landfall.reading.title;

import io.landfall.format.value.Vocabulary;
import io.landfall.reading.row.HeaderKey;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A text as words that compare as headers do. All numbers and months are one word, since they change from file to file. */
record Words(String text, List<MatchResult> places, List<String> keys) {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}]+|\\d+|№");

    static Words of(String text) {
        List<MatchResult> places = WORD.matcher(text).results().toList();
        return new Words(
                text, places, places.stream().map(word -> key(word.group())).toList());
    }

    private static String key(String word) {
        return Character.isDigit(word.charAt(0)) || Vocabulary.month(word.toLowerCase(Locale.ROOT)) > 0
                ? "0"
                : HeaderKey.of(word);
    }

    int size() {
        return keys.size();
    }

    /** The number of the word at which others begin, or -1. */
    int indexOf(Words others) {
        return Collections.indexOfSubList(keys, others.keys);
    }

    /** The text behind so many words. */
    String behind(int words) {
        return words == 0 ? text : text.substring(places.get(words - 1).end());
    }

    String inFrontOf(int word) {
        return text.substring(0, places.get(word).start());
    }
}
