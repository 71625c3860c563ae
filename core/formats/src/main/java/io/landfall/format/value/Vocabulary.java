package io.landfall.format.value;

import static io.landfall.contract.internal.words.WordLists.list;
import static io.landfall.contract.internal.words.WordLists.lower;
import static io.landfall.contract.internal.words.WordLists.synonyms;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** The words that give cells and headers a meaning, in all languages at once. They are in {@code words_<language>.properties}. */
public final class Vocabulary {
    private static final Map<Meaning, Set<String>> WORDS = words();
    private static final Map<Meaning, List<String>> SPACED = new ConcurrentHashMap<>();
    private static final Map<String, Integer> MONTHS = months();
    private static final Map<String, String> CURRENCIES = synonyms("currencies");
    private static final Map<String, String> CURRENCIES_IN_CAPITALS = synonyms("currencies-in-capitals");
    private static final Map<String, String> SCALES = synonyms("scales");
    private static final Map<String, String> MEASURES = synonyms("measures");
    private static final Map<String, String> UNITS_IN_CELLS = synonyms("units-in-cells");
    private static final int MAX_WORD_LENGTH = 20;
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{Sc}№]+|(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern BETWEEN_UNITS = Pattern.compile("[\\s/*·.^²³\\d()\\[\\]-]+");

    private Vocabulary() {}

    /** The lists. */
    public enum Meaning {
        TOTAL,
        SURE_TOTAL,
        SUBTOTAL,
        TOTAL_IN_NAMES,
        MEAN,
        STATISTIC,
        PART,
        REST,
        RANKED,
        RANKED_WITH_COUNT,
        IN,
        OF,
        BALANCE,
        SIDE,
        DEBIT,
        CREDIT,
        DIRECTION,
        MEANS_OF_PAYMENT,
        AMOUNT,
        CHARGE,
        PAST,
        PAGE,
        CARRIED,
        CONTINUED,
        FOOTNOTE,
        MISSING,
        YES,
        NO,
        UNIT,
        WEEKDAY,
        SUMMARY,
        PERIOD,
        CORRECTED,
        OUTDATED,
        /** In the name of an office, a word that distinguishes it from no other. */
        ORGANISATION,
        LATEST,
        VERSION,
        CODE,
        DOTTED_CODE,
        ITEM,
        KEY,
        MONEY,
        LEVEL,
        COUNTED,
        NUMERAL,
        PLAN,
        ACTUAL,
        INCOME,
        EXPENSE,
        INDICATOR,
        LINE_CODE,
        LINE_NUMBER,
        SECTION,
        MEMO,
        SIGNED,
        RUNNING,
        YEAR_TO_DATE,
        CUMULATIVE,
        CASES,
        STOCK,
        SUM_OF_MONEY,
        SIDE_AMOUNT,
        INCLUSION,
        CLASSIFIER,
        STANDING,
        AVERAGED,
        NO_RATIO,
        PART_OF_EARLIER,
        HELD,
        EXISTING,
        MOVED,
        FLOW,
        INITIAL,
        OPENING,
        CLOSING,
        RATIO,
        OFFICE,
        COMPANY,
        LEGAL_FORM,
        CONTACT,
        NAME,
        REGISTER,
        CONTACT_DETAIL,
        BEFORE_DETAIL,
        DATE_PART,
        REMARK,
        QUANTITY,
        SUBJECT,
        COVERED,
        ISSUED,
        ELAPSED,
        SAMPLE_RATE,
        SAMPLE_INTERVAL,
        MEASURED,
        SUFFIX_UNIT,
        COUNTER,
        COORDINATE,
        PHASE,
        TIME
    }

    private static Map<Meaning, Set<String>> words() {
        Map<Meaning, Set<String>> words = new EnumMap<>(Meaning.class);
        for (Meaning meaning : Meaning.values()) {
            words.put(meaning, Set.copyOf(list(lower(meaning.name()).replace('_', '-'))));
        }
        return words;
    }

    private static Map<String, Integer> months() {
        Map<String, Integer> months = new HashMap<>();
        List<String> all = list("months");
        for (int i = 0; i < all.size(); i++) {
            for (String name : all.get(i).split(" ", -1)) {
                months.put(name, i % 12 + 1);
            }
        }
        return months;
    }

    /** All words of a list, in lower case. */
    public static Set<String> of(Meaning meaning) {
        return WORDS.getOrDefault(meaning, Set.of());
    }

    public static boolean is(Meaning meaning, String text) {
        return text.length() <= MAX_WORD_LENGTH && of(meaning).contains(lower(text));
    }

    /** The words of a text in lower case, with one space between them. */
    public static String wordsOf(String text) {
        return lower(BETWEEN_WORDS.matcher(text).replaceAll(" ")).strip();
    }

    public static boolean occursIn(Meaning meaning, String header) {
        String words = " " + wordsOf(header) + " ";
        for (String word : SPACED.computeIfAbsent(meaning, Vocabulary::spaced)) {
            if (words.contains(word)) {
                return true;
            }
        }
        return false;
    }

    /** Each word between spaces; a stem has none at its end. */
    private static List<String> spaced(Meaning meaning) {
        return of(meaning).stream()
                .filter(word -> !word.isEmpty())
                .map(word -> " " + (word.endsWith("*") ? word.substring(0, word.length() - 1) : word + " "))
                .toList();
    }

    /** Whether a text begins with an entry of a list. A text without words begins with none. */
    public static boolean starts(Meaning meaning, String text) {
        String words = wordsOf(text) + " ";
        return of(meaning).stream().anyMatch(word -> !word.isEmpty() && words.startsWith(word + " "));
    }

    /** Whether a text stands for a missing number or date. */
    public static boolean isMissing(String text) {
        return MissingMarks.isMissing(text);
    }

    /** Whether a text consists of units, such as {@code l/min} or {@code тыс. руб.}. */
    public static boolean isUnit(String text) {
        if (text.length() > MAX_WORD_LENGTH
                || isMissing(text)
                || (Character.isDigit(text.charAt(0)) && !text.startsWith("1/"))) {
            return false;
        }
        List<String> parts = BETWEEN_UNITS
                .splitAsStream(text)
                .filter(part -> !part.isEmpty())
                .toList();
        return !parts.isEmpty()
                && parts.stream()
                        .allMatch(part ->
                                is(Meaning.UNIT, part) || !currency(part).isEmpty());
    }

    /** The names of the months and their abbreviations, in lower case. */
    public static List<String> monthNames() {
        return MONTHS.keySet().stream().sorted().toList();
    }

    /** The number of a month from 1, or 0. */
    public static int month(String name) {
        return MONTHS.getOrDefault(lower(name), 0);
    }

    /** The ISO code of a currency; empty if the text is none. */
    public static String currency(String sign) {
        String name = sign.endsWith(".") ? sign.substring(0, sign.length() - 1) : sign;
        String word = lower(name);
        String inCapitals = CURRENCIES_IN_CAPITALS.getOrDefault(word, "");
        return CURRENCIES.getOrDefault(word, name.length() == 1 || name.equals(inCapitals) ? inCapitals : "");
    }

    /** The English name of a scale, such as {@code thousand}; empty if the word is none. */
    public static String scale(String word) {
        return SCALES.getOrDefault(lower(word), "");
    }

    /** The usual spelling of a unit that follows a number, such as {@code h} for {@code hours}; empty if the word is not listed. */
    static String unitInCells(String word) {
        return UNITS_IN_CELLS.getOrDefault(lower(word), MEASURES.getOrDefault(lower(word), ""));
    }

    /** The sign of a measure or the code of a currency; empty if the word is none. */
    public static String measure(String word) {
        return MEASURES.getOrDefault(lower(word), currency(word));
    }
}
