package io.landfall.reading.title;

import io.landfall.contract.text.SimilarName;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.LatinLetters;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The words that distinguish an organisation, in Latin letters and without endings: «Филиал в г. Пскове» is {@code pskov}. */
record NameStems(List<String> stems) {
    /** Of Russian nouns, and of the adjectives that are made of places. */
    private static final Pattern ENDING = Pattern.compile("(?<=.{3})(sk)?(ogo|om|[aeiou]+)?$");

    /** Shorter stems differ by one letter by chance. */
    private static final int MIN_LENGTH_WITH_SLIP = 5;

    static NameStems of(String name) {
        List<String> words =
                Words.of(name).places().stream().map(MatchResult::group).toList();
        List<String> own = IntStream.range(0, words.size())
                // The last letter of «Цех В» is its name.
                .filter(at -> !Vocabulary.is(Meaning.ORGANISATION, words.get(at))
                        || (at == words.size() - 1 && words.get(at).length() == 1))
                .mapToObj(words::get)
                .toList();
        return new NameStems(
                (own.isEmpty() ? words : own).stream().map(NameStems::stem).toList());
    }

    /** Systems of transliteration differ in these letters. */
    private static String stem(String word) {
        String latin = LatinLetters.of(word)
                .replace("kh", "h")
                .replace("x", "ks")
                .replace('w', 'v')
                .replaceAll("[yj]", "i");
        return ENDING.matcher(latin).replaceFirst("");
    }

    /** Whether it has stems, and another name has them all. */
    boolean areIn(NameStems other) {
        return !stems.isEmpty() && stems.stream().allMatch(other::has);
    }

    /** Without the stems that most of some names have, such as that of their company. */
    NameStems among(List<NameStems> all) {
        return new NameStems(stems.stream()
                .filter(stem -> 2
                                * all.stream()
                                        .filter(name -> name.stems.contains(stem))
                                        .count()
                        <= all.size())
                .toList());
    }

    private boolean has(String stem) {
        return stems.stream()
                .anyMatch(own -> own.equals(stem)
                        || (Math.min(own.length(), stem.length()) >= MIN_LENGTH_WITH_SLIP
                                && own.charAt(0) == stem.charAt(0)
                                && SimilarName.distance(own, stem) <= 1));
    }
}
