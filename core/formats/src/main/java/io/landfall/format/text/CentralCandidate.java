package io.landfall.format.text;

import io.landfall.format.record.BoundedBytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A text decoded in a Central European charset. Most of its bytes are letters in windows-1252 too, so the only evidence is words
 * that one Central European language spells so, and no Western one.
 *
 * @param words the distinct ones that are not ASCII
 * @param foreign words that its likeliest language does not spell so
 * @param misfits words of no language, or with signs or capitals inside
 */
record CentralCandidate(String charset, List<String> words, List<String> evidence, int foreign, int misfits) {
    /** The first wins a tie. */
    static final List<String> CHARSETS = List.of("windows-1250", "ISO-8859-2", "IBM852");

    /** Polish, Czech, Slovak, Hungarian, Croatian with Slovene, Romanian. */
    private static final List<Pattern> CENTRAL = words(
            "[łóż]|[ćśź](?![aeiouy])|(?<=[aeiouyó])ń(?![aeiouy])|(?<=[^aeouyv ])[ąę](?![aeiouyjmnrv])",
            "[áčďéíňóřšťúýž]|(?<=.)[ěů]",
            "[áäčďéíĺňóôŕšťúýž]|(?<!r)ľ(?![eiíéyý])",
            "[áéíóöőúüű]",
            "[čćđšžô]",
            "[ăâşţ]|^î|î(?![aeiou])");

    /** German with Swedish, Estonian, French with Dutch, Italian, Spanish, Catalan, Portuguese, Danish, Icelandic. */
    private static final List<Pattern> WESTERN = words(
            "[äöüßåé]",
            "[äöü]|(?<=^.)õ",
            "[àâéëô]|ç(?=[aouâ])|î(?![aeiou])|(?<![ijkwz])ê(?=ch|[lmnpv]e|[lmnv][aéi]|t|qu)|(?<=[aeou])ï|(?<=[cfjqx]|[eo]|br|fl)û|(?<=[bdms])û(?=r|ch|me|$)"
                    + "|(?<=[^aeo])è(?=[b-df-hl-nq-tvzp]{1,2}u?e|s\\b)|œ(?=[iu])|(?<=o)ù",
            "(?:[àé]|(?<![aeu])è|(?<![ae])ò|(?<![bjmv])ì|(?<![djkmvz])ù)(?= |$)",
            "[áéíóúü]|ñ(?=[aeiouáéíóú])|[ºª]$",
            "[àéíóúü]|ç(?=[aouàó]|$)|(?<=[aeou])ï|(?<![aeou])ò(?!k)|(?<=[^aeiou]|[cq][iu])è(?![aeioukí])",
            "[áàâéíóôú]|ç(?=[aouãõáú])|ê(?=[mnvux])|(?<![ijkwz])ê(?=s|$)|ã(?=[oe])|(?<=[hmç])ã(?=s?$)|õ(?=e)",
            "[åé]|(?<![aeiou])[æø](?![aeiou])|ø(?=erne)",
            "[áéíóúýö]|(?<=.)ð|^þ|(?<![aeiou])æ(?=.)");

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^A-Za-z\\x80-\\xFF]+");
    private static final Pattern SIGNS = Pattern.compile(
            "[\u00A0–—“”„‘’´…•€]|^[§°«]|^µ(?!u|a(?!tm|mp))|[°»®™]$|(?<=\\b[kcdm]?m)[²³]$|^[£©±×·½¼¾¿¡]$");
    private static final Pattern CAPITAL_INSIDE =
            Pattern.compile("\\p{Ll}[\\p{Lu}&&[^A-Z]]|\\p{Lu}[\\p{Lu}&&[^A-Z]]\\p{Ll}");

    /** Usual in Slavic words, and rare in Romance ones. */
    private static final Pattern SLAVIC_SPELLING = Pattern.compile("k|z[bdglmnrv]|[lnv]j[aei]");

    private static final int MAX_WORDS = 1_000;
    private static final int MAX_WORD_LENGTH = 40;
    private static final int MIN_WORDS = 2;
    private static final int MANY_WORDS = 6;
    private static final int MIN_LETTERS = 4;

    private static List<Pattern> words(String... letters) {
        return Stream.of(letters)
                .map(own -> Pattern.compile("(?:[a-z ]|" + own + ")*"))
                .toList();
    }

    /** The best readings that differ; none if the text is not in Latin letters, or too many words fit no language. */
    static List<CentralCandidate> readings(BoundedBytes sample) {
        List<String> raw = rawWords(sample);
        if (!isMostlyAscii(String.join("", raw))) {
            return List.of();
        }
        List<Boolean> western = withoutStrayQuotes(decoded(raw, "windows-1252")).stream()
                .map(word -> fits(word, WESTERN))
                .toList();
        Map<List<String>, CentralCandidate> distinct = new LinkedHashMap<>();
        CHARSETS.forEach(
                charset -> distinct.computeIfAbsent(decoded(raw, charset), words -> of(charset, words, western)));
        int fewest = distinct.values().stream()
                .mapToInt(CentralCandidate::misfits)
                .min()
                .orElseThrow();
        return distinct.values().stream()
                .filter(each -> each.misfits == fewest && 5 * fewest <= each.evidence.size())
                .filter(each -> !each.evidence.isEmpty() || !each.words.equals(decoded(raw, "windows-1252")))
                .toList();
    }

    /** Whether at least half of the words that are not ASCII are Western ones in windows-1252. */
    static boolean hasWesternWords(BoundedBytes sample) {
        List<String> words = decoded(rawWords(sample), "windows-1252");
        long western = words.stream()
                .filter(word -> isMostlyAscii(word) && !SIGNS.matcher(word).find() && fits(word, WESTERN))
                .count();
        return western > 0 && 2 * western >= words.size();
    }

    private static List<String> rawWords(BoundedBytes sample) {
        return BETWEEN_WORDS
                .splitAsStream(new String(sample.array(), 0, sample.length(), StandardCharsets.ISO_8859_1))
                .filter(word -> word.length() <= MAX_WORD_LENGTH && !isAscii(word))
                .distinct()
                .limit(MAX_WORDS)
                .toList();
    }

    private static boolean isMostlyAscii(String letters) {
        return 2 * letters.chars().filter(sign -> sign < 0x80).count() > letters.length();
    }

    private static boolean isAscii(String word) {
        return word.chars().allMatch(sign -> sign < 0x80);
    }

    private static List<String> decoded(List<String> raw, String charset) {
        return raw.stream()
                .map(word -> new String(word.getBytes(StandardCharsets.ISO_8859_1), Charset.forName(charset)))
                .toList();
    }

    private static CentralCandidate of(String charset, List<String> words, List<Boolean> western) {
        Pattern language = Collections.max(
                CENTRAL,
                Comparator.comparingLong(one ->
                        words.stream().filter(word -> fits(word, List.of(one))).count()));
        List<String> evidence = new ArrayList<>();
        List<String> judged = withoutStrayQuotes(words);
        int foreign = 0;
        int misfits = 0;
        for (int i = 0; i < words.size(); i++) {
            String word = judged.get(i);
            if (!fits(word, List.of(language))) {
                foreign++;
                misfits += fits(word, WESTERN) ? 0 : 1;
            } else if (!western.get(i) && word.length() > 1) {
                evidence.add(word);
            }
        }
        return new CentralCandidate(charset, words, evidence, foreign, misfits);
    }

    /** A closing quotation mark in a text without an opening one is the ť of ISO-8859-2, so it must not pass as a sign. */
    private static List<String> withoutStrayQuotes(List<String> words) {
        return words.stream().anyMatch(word -> word.contains("«"))
                ? words
                : words.stream()
                        .map(word -> word.length() > 1 ? word.replace('»', '?') : word)
                        .toList();
    }

    private static boolean fits(String word, List<Pattern> languages) {
        String letters = SIGNS.matcher(word).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
        return languages.stream().anyMatch(language -> language.matcher(letters).matches())
                && !CAPITAL_INSIDE.matcher(word).find();
    }

    /** Whether it reads enough words better than windows-1252 does. One is enough if all others are of its language. */
    boolean isLikely() {
        return (foreign == 0 || 10 * evidence.size() >= words.size()) && !areSame(evidence, "windows-1252");
    }

    /** Whether all its words are of one language, while windows-1252 gives a mix of languages, or Slavic spellings. */
    boolean rivalsWestern() {
        List<String> western =
                words.stream().map(word -> readAs(word, "windows-1252")).toList();
        boolean isOneLanguage =
                WESTERN.stream().anyMatch(one -> western.stream().allMatch(word -> fits(word, List.of(one))));
        boolean looksSlavic = western.stream()
                .anyMatch(word ->
                        !words.contains(word) && SLAVIC_SPELLING.matcher(word).find());
        return foreign == 0 && !western.equals(words) && (!isOneLanguage || looksSlavic);
    }

    /** A few letters may fit by chance, and the Western charset of DOS shares half of its letters with IBM852. */
    boolean isCertain() {
        long letters = evidence.stream()
                .flatMapToInt(String::chars)
                .filter(sign -> sign > 0x7F)
                .map(Character::toLowerCase)
                .distinct()
                .count();
        boolean hasLetters = charset.equals("IBM852")
                ? letters >= MIN_LETTERS && misfits == 0
                : letters >= (misfits == 0 && evidence.size() >= MANY_WORDS ? MIN_LETTERS - 1 : MIN_LETTERS);
        return hasLetters && evidence.size() >= MIN_WORDS && isLikely();
    }

    /** Whether another charset gives the same words. */
    boolean agreesWith(String other) {
        return areSame(words, other);
    }

    private boolean areSame(List<String> some, String other) {
        return some.stream().allMatch(word -> word.equals(readAs(word, other)));
    }

    private String readAs(String word, String other) {
        return new String(word.getBytes(Charset.forName(charset)), Charset.forName(other));
    }
}
