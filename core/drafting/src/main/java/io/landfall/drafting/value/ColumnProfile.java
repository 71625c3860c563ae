package io.landfall.drafting.value;

import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.format.value.CellUnits;
import io.landfall.format.value.MissingMarks;
import io.landfall.format.value.NumberAffix;
import io.landfall.format.value.SpelledValue;
import io.landfall.format.value.ValuesInText;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenNumber;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.header.HeaderUnit;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.spelling.NumberEvidence;
import io.landfall.reading.spelling.TimeEvidence;
import io.landfall.reading.spelling.TypedEvidence;
import java.math.BigDecimal;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What the values of one column have in common. Of a long column it examines the first values, then every value of a new
 * shape, and some of the others.
 */
public final class ColumnProfile {
    /** A longer list of values is no list of choices. */
    public static final int MOST_CHOICES = 12;

    private static final int MAX_MISSING_WORDS = 20;
    private static final int MAX_SHAPES = 1_000;
    private static final int EVERY = 256;
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.[12]\\d\\d){3}");
    private static final Pattern BARE_EXPONENT = Pattern.compile("\\d+[eE]\\d+");

    /** An O may be a mistyped zero. */
    private static final Pattern LETTERED = Pattern.compile("\\d*[A-NP-Z]{1,3}\\d+");

    /** What values can be; one value may be several. */
    public enum Sign {
        VALUE,
        EMPTY,
        MISSING_WORD,
        FIRST_WORD,
        NUMBER,
        DATE,
        TIMESTAMP,
        CLOCK,
        BOOLEAN,
        BOUND,
        DIGITS,
        ZEROS,
        PLUS,
        BARE_EXPONENT,
        LETTERED,
        WRAPPED,
        ADDRESS,
        DOTTED,
        UNEVEN,
        TRAILING_ZERO,
        REMARKED
    }

    public String header;
    public final String unit;
    public final NumberEvidence numbers = new NumberEvidence();
    public final TimeEvidence times = new TimeEvidence();
    public final Set<String> missingWords = new TreeSet<>();
    public final Set<String> words = new TreeSet<>();
    public final Set<String> symbols = new TreeSet<>();
    public final Set<Character> separators = new TreeSet<>();

    /** The lengths of the values that are only digits. */
    public final BitSet lengths = new BitSet();

    /** The months of the values that are dates of eight digits, such as 201901 for 20190131. */
    final Set<String> compactMonths = new HashSet<>();

    public final TypedEvidence cells = new TypedEvidence();
    final PastYears years = new PastYears();
    public final OffsetDays offsets = new OffsetDays();

    /** The number of its field, from 1. */
    public int position;

    /** The index of its cells in a row; -1 if it has no field of its own. */
    public int field = -1;

    /** The other headers that files have for it. */
    public final Set<String> aliases = new LinkedHashSet<>();

    /** Whether a workbook holds all values as texts on purpose. */
    public boolean isHeldAsText;

    /** Whether JSON has its values as strings, and others as numbers. */
    public boolean isQuoted;

    public final ElapsedTimes elapsed = new ElapsedTimes();

    /** See {@link ColumnDraft#unpivot}. */
    public String unpivot = "";

    /** The first value that is neither a number nor missing. */
    public String firstWord = "";

    public String decimal = "";
    public DateOrder order = DateOrder.DMY;

    private final UnusualFigures unusual = new UnusualFigures();
    private final NumberProfile withPoint = new NumberProfile();
    private final NumberProfile withComma = new NumberProfile();
    private final Map<Sign, Long> counts = new EnumMap<>(Sign.class);
    private final Set<String> confirmedWords = new HashSet<>();
    private final Set<Long> keys = new HashSet<>();
    private final Set<Integer> shapes = new HashSet<>();
    private final int examined;
    private final int maxShapes;
    private long seen;
    private boolean unique = true;

    /** Whether some files have it in another unit. */
    boolean isConverted;

    /** Whether that conversion may give any number of decimals. */
    boolean needsFractions;

    /** Whether rows of its table were not read. */
    public boolean isCut;

    /** A column of which the first {@code examined} values are all looked at. */
    public ColumnProfile(String header, String unit, int examined) {
        this.header = header;
        this.unit = unit;
        this.examined = examined;
        this.maxShapes = Math.min(MAX_SHAPES, 5 * examined);
    }

    public void add(Row row, int field) {
        CellType type = row.type(field);
        cells.add(row, field, type);
        if (!type.isFaulty()) {
            add(row.text(field), type);
        }
    }

    public void add(String cell) {
        add(cell, CellType.UNKNOWN);
    }

    /** Notes that a table lacks the column. */
    public void addAbsence() {
        count(Sign.EMPTY, true);
    }

    /** Notes that two cells are equal, which may not have been added. */
    public void addRepetition() {
        unique = false;
    }

    private void add(String cell, CellType type) {
        if (++seen > examined && seen % EVERY != 0 && (shapes.size() >= maxShapes || !shapes.add(shape(cell)))) {
            return;
        }
        String text = SpelledValue.unwrapped(cell);
        count(text.isEmpty() ? Sign.EMPTY : Sign.VALUE, true);
        count(Sign.WRAPPED, text.length() < cell.length());
        if (text.isEmpty()) {
            return;
        }
        elapsed.add(text);
        unique = unique
                && (seen > examined
                        || keys.add(text.chars().asLongStream().reduce(0, (hash, c) -> (hash ^ c) * 0x100000001B3L)));
        if (words.size() <= MOST_CHOICES) {
            words.add(HeaderKey.tidy(text));
        }
        boolean isTyped = type == CellType.NUMBER || type == CellType.PERCENT;
        Optional<WrittenNumber> number =
                isTyped ? Optional.of(new WrittenNumber(text, text, "")) : WrittenNumber.of(text);
        number.ifPresent(found -> addNumber(found, text, isTyped));
        Optional<WrittenTime> time = type != CellType.DURATION && (number.isEmpty() || text.length() >= 8)
                ? WrittenTime.of(text)
                : Optional.empty();
        time.ifPresent(found -> addTime(found, text));
        cells.addWritten(text, time);
        if (number.isEmpty()) {
            addWord(text);
        }
        if (number.isEmpty() && time.isEmpty() && !missingWords.contains(text)) {
            unusual.add(text);
            count(
                    Sign.REMARKED,
                    Character.isDigit(text.charAt(0))
                            && WrittenTime.beforeRemark(text).isPresent());
        }
    }

    /** Ends the cells of one table. */
    public void settle() {
        unusual.settle(this);
    }

    /** Counts a cell that was added as a word. */
    void takeAsNumber(String text) {
        addNumber(WrittenNumber.amongFigures(text).orElseThrow(), text, false);
        counts.merge(Sign.BOUND, ValuesInText.isQualified(text) ? -1L : 0L, Long::sum);
        counts.merge(Sign.FIRST_WORD, firstWord.equals(text) ? -1L : 0L, Long::sum);
    }

    /** The same for so many cells with a word. */
    void takeAsMissing(String word, long cells) {
        missingWords.add(word);
        counts.merge(Sign.MISSING_WORD, cells, Long::sum);
        counts.merge(Sign.FIRST_WORD, firstWord.equals(word) ? -cells : 0L, Long::sum);
    }

    /** Equal for values that differ only in digits, unless the first is a zero. */
    private static int shape(String cell) {
        int shape = 0;
        for (int i = 0; i < cell.length(); i++) {
            char c = cell.charAt(i);
            shape = 31 * shape + (c >= (i == 0 ? '1' : '0') && c <= '9' ? '9' : c);
        }
        return shape;
    }

    private void addNumber(WrittenNumber number, String text, boolean isTyped) {
        count(Sign.NUMBER, true);
        count(
                Sign.ADDRESS,
                number.withPoint().isEmpty() && ADDRESS.matcher(text).matches());
        numbers.add(number, text);
        BigDecimal value = number.value(".").orElseThrow();
        withPoint.add(value);
        withComma.add(number.isAmbiguous() ? number.value(",").orElseThrow() : value);
        if (!number.symbol().isEmpty() && number.affix() != NumberAffix.UNIT) {
            symbols.add(number.symbol());
        }
        if (number.affix() == NumberAffix.FOOTNOTE || number.affix() == NumberAffix.FLAG) {
            count(Sign.DIGITS, value.scale() == 0);
            return;
        }
        int digits = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isDigit(c)) {
                digits++;
            } else if (!isTyped
                    && i > 0
                    && i + 3 < text.length()
                    && Character.isDigit(text.charAt(i - 1))
                    && Character.isDigit(text.charAt(i + 1))) {
                separators.add(Row.isSpace(c) ? ' ' : c);
            }
        }
        if (digits == text.length()) {
            lengths.set(digits);
            count(Sign.DIGITS, true);
        }
        count(Sign.ZEROS, digits > 1 && digits == text.length() && text.charAt(0) == '0');
        count(Sign.PLUS, text.charAt(0) == '+' && value.scale() == 0);
        count(Sign.TRAILING_ZERO, value.scale() > 1 && text.endsWith("0"));
        count(Sign.UNEVEN, value.scale() == 1);
        count(
                Sign.BARE_EXPONENT,
                value.scale() <= 0
                        && digits + 1 == text.length()
                        && BARE_EXPONENT.matcher(text).matches());
    }

    private void addTime(WrittenTime time, String text) {
        times.add(time, text);
        time.date().ifPresent(years::add);
        offsets.add(time);
        if (time.date().filter(date -> date.template().equals("012")).isPresent() && text.length() == 8) {
            compactMonths.add(text.substring(0, 6));
        }
        count(time.date().isEmpty() ? Sign.CLOCK : time.clockPattern().isEmpty() ? Sign.DATE : Sign.TIMESTAMP, true);
        time.date()
                .filter(date -> time.clockPattern().isEmpty()
                        && date.fixed().isEmpty()
                        && !text.contains("/")
                        && date.parts().get(2).length() <= 2)
                .ifPresent(date -> {
                    count(Sign.DOTTED, true);
                    count(Sign.UNEVEN, date.end() < "00.00.00".length());
                });
    }

    private void addWord(String text) {
        count(Sign.BOOLEAN, text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"));
        count(
                Sign.LETTERED,
                lengths.get(text.length()) && LETTERED.matcher(text).matches());
        count(Sign.BOUND, CellKind.isBound(text) || ValuesInText.isQualified(text));
        if (Vocabulary.isMissing(text) && (missingWords.size() < MAX_MISSING_WORDS || missingWords.contains(text))) {
            missingWords.add(text);
            count(Sign.MISSING_WORD, true);
        } else if (firstWord.isEmpty() || firstWord.equals(text)) {
            firstWord = text;
            count(Sign.FIRST_WORD, true);
        }
    }

    public void takeFirstWordAsMissing() {
        confirmedWords.add(firstWord);
        takeAsMissing(firstWord, count(Sign.FIRST_WORD));
    }

    /** The words for a missing value that the contract declares. Marks are left to each file, whose notes then name them. */
    public List<String> nullWords() {
        return missingWords.stream()
                .filter(word -> confirmedWords.contains(word) || !MissingMarks.isNotable(word))
                .toList();
    }

    private void count(Sign sign, boolean holds) {
        if (holds) {
            counts.merge(sign, 1L, Long::sum);
        }
    }

    public long count(Sign sign) {
        return counts.getOrDefault(sign, 0L);
    }

    /** Adds the same column of a later file, whose spelling is decided. The first file with dates gives their format. */
    public void absorb(ColumnProfile later) {
        later.counts.forEach((sign, count) -> counts.merge(sign, count, Long::sum));
        sizes().add(later.sizes());
        missingWords.addAll(later.missingWords);
        confirmedWords.addAll(later.confirmedWords);
        words.addAll(later.words);
        symbols.addAll(later.symbols);
        if (!numbers.unit().isEmpty() && !later.numbers.unit().isEmpty()) {
            count(Sign.BOUND, !CellUnits.areSame(numbers.unit(), later.numbers.unit())); // only text keeps both units
        }
        numbers.addCurrencies(later.numbers);
        lengths.or(later.lengths);
        compactMonths.addAll(later.compactMonths);
        unique &= later.unique;
        isConverted |= later.isConverted;
        needsFractions |= later.needsFractions;
        isHeldAsText &= later.isHeldAsText || later.count(Sign.VALUE) == 0;
        cells.add(later.cells);
        years.add(later.years);
        isCut |= !later.isComplete();
        if (times.examples().isEmpty()) {
            order = later.order;
            later.times.examples().forEach(example -> times.add(example.time(), example.text()));
        }
    }

    /** Takes a header with another unit, to which its numbers will be converted. */
    public void convertTo(String other) {
        isConverted = true;
        needsFractions =
                HeaderUnit.of(header).to(HeaderUnit.of(other)).orElseThrow().places() == 0;
        header = other;
    }

    public NumberProfile sizes() {
        return decimal.equals(",") ? withComma : withPoint;
    }

    /** Whether every value was examined. */
    boolean isComplete() {
        return seen <= examined && !isCut;
    }

    /** Whether all values are different, as far as that was checked. */
    public boolean isUnique() {
        return unique && count(Sign.VALUE) > 1;
    }
}
