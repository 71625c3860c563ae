package io.landfall.drafting.value;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.text.UntrustedText;
import io.landfall.drafting.value.ColumnDraft.DeclaredType;
import io.landfall.drafting.value.ColumnDraft.Values;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.format.bank.BankFormat;
import io.landfall.format.record.CellType;
import io.landfall.format.record.ShortestDecimal;
import io.landfall.format.value.ValuesInText;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides on the type of a column. It may have a few wrong values without losing its type, but no type loses a digit. */
public final class ColumnTypes {
    private static final int FEW = 10;
    private static final int DECIMAL_DIGITS = 18;
    private static final int MIN_CODE_LENGTH = 5;
    private static final int FIRST_YEAR = 1700;
    private static final int LAST_YEAR = 2100;
    private static final int MIN_DAYS = 3;
    private static final int MIN_DAYS_OF_MONTH = 20;
    private static final int LONGEST_SHOWN = 40;

    /** Milliseconds since 1970 from 2001 to 2039. */
    private static final double LEAST_MILLIS = 1.0e12;

    private static final double MOST_MILLIS = 2.2e12;

    private ColumnTypes() {}

    /** A type with a remark for people. */
    public record Decision(DeclaredType type, String remark, Values values) {}

    /** What the values are, before their spelling is decided. */
    public static CellKind kind(ColumnProfile column) {
        long values = column.count(Sign.VALUE) - column.count(Sign.MISSING_WORD);
        long enough = mostOf(values);
        if (values == 0) {
            return CellKind.EMPTY;
        }
        boolean isTimeHeader = Vocabulary.occursIn(Meaning.TIME, column.header);
        long written = column.count(Sign.DATE) + column.count(Sign.TIMESTAMP);
        long remarked = column.count(Sign.REMARKED) < written ? column.count(Sign.REMARKED) : 0;
        long dates = written + remarked + (isTimeHeader || 2 * written >= values ? column.cells.serials() : 0);
        boolean isItemNumber = column.count(Sign.DOTTED) > 0
                && (column.count(Sign.UNEVEN) > 0
                        || Vocabulary.occursIn(Meaning.ITEM, column.header)
                        || Vocabulary.occursIn(Meaning.CODE, column.header));
        if ((dates >= enough && (isTimeHeader || (column.count(Sign.NUMBER) < enough && !isItemNumber)))
                || areCompactDates(column, values)
                || column.count(Sign.CLOCK) >= enough) {
            return CellKind.TIME;
        }
        return column.count(Sign.NUMBER) >= enough
                        && column.count(Sign.BOUND) == 0
                        && !column.numbers.hasUnclearSides()
                        && !(column.numbers.isMostlyMarked() && !column.sizes().hasFractions)
                        && column.numbers.currencies().size() <= 1
                        && !isCode(column, values)
                ? CellKind.NUMBER
                : CellKind.TEXT;
    }

    /**
     * Whether the values show that numbers such as 20190131 are dates. Few amounts or codes are valid days, so all must be. Serial
     * numbers may stay within one month for a while, but do not repeat.
     */
    private static boolean areCompactDates(ColumnProfile column, long values) {
        return !column.compactMonths.isEmpty()
                && column.count(Sign.DATE) == values
                && values >= (column.isUnique() && column.compactMonths.size() == 1 ? MIN_DAYS_OF_MONTH : MIN_DAYS)
                && !isMoney(column)
                && Stream.of(Meaning.CODE, Meaning.KEY, Meaning.ITEM)
                        .noneMatch(meaning -> Vocabulary.occursIn(meaning, column.header));
    }

    /**
     * Whether numbers or times are so mixed with other values that only a large sample shows the kind of a column.
     *
     * @param weight a value may be so many times as frequent in the file as in the sample
     */
    public static boolean isCloseToOtherKind(ColumnProfile column, int weight) {
        long values = column.count(Sign.VALUE) - column.count(Sign.MISSING_WORD);
        long typed = Math.max(
                column.count(Sign.NUMBER),
                column.count(Sign.DATE) + column.count(Sign.TIMESTAMP) + column.count(Sign.CLOCK));
        return 2L * weight * typed > values && 2L * weight * FEW * (values - typed) > values;
    }

    /** So many of its values must have the type of a column. */
    static long mostOf(long values) {
        return values - values / FEW;
    }

    /** As in a journal's "Debit account", whose values are such as 60.01. */
    private static boolean isAccountOfSide(String header) {
        String[] words = Vocabulary.wordsOf(header).split(" ", -1);
        return words.length == 2
                && ((Vocabulary.is(Meaning.SIDE, words[0]) && Vocabulary.is(Meaning.DOTTED_CODE, words[1]))
                        || (Vocabulary.is(Meaning.DOTTED_CODE, words[0]) && Vocabulary.is(Meaning.SIDE, words[1])));
    }

    public static boolean isCode(ColumnProfile column, long values) {
        if (isAccountOfSide(column.header)) {
            return true;
        }
        long numbers = column.count(Sign.NUMBER);
        long exponents = column.count(Sign.BARE_EXPONENT);
        boolean isCalledSo = Vocabulary.occursIn(Meaning.CODE, column.header) && !isMoney(column);
        boolean areDigits = column.count(Sign.DIGITS) + column.count(Sign.PLUS) + exponents == numbers;
        boolean isNumbering = Vocabulary.occursIn(Meaning.ITEM, column.header) && !isMoney(column);
        if (!areDigits) {
            return (!isMoney(column)
                            && (column.count(Sign.ADDRESS) == numbers
                                    || (Vocabulary.starts(Meaning.DOTTED_CODE, column.header)
                                            && column.symbols.isEmpty())))
                    || column.count(Sign.WRAPPED) > 0
                    || ((isNumbering || (column.isQuoted && !isMoney(column)))
                            && column.count(Sign.TRAILING_ZERO) > 0
                            && column.count(Sign.UNEVEN) > 0);
        }
        boolean isFixed = column.lengths.nextSetBit(0) >= (column.lengths.cardinality() == 1 ? 3 : MIN_CODE_LENGTH);
        return column.count(Sign.ZEROS) + column.count(Sign.WRAPPED) > 0
                || column.cells.has(CellType.CODE)
                || (column.isHeldAsText && !isMoney(column))
                || (column.count(Sign.PLUS) > 0 && (isCalledSo || column.sizes().integerDigits >= MIN_CODE_LENGTH))
                || (column.sizes().integerDigits > NumberProfile.DOUBLE_DIGITS && !isMoney(column))
                || ((isCalledSo || ValuesInText.namesClass(column.header)) && isFixed)
                || (column.count(Sign.LETTERED) > 0
                        && column.lengths.cardinality() == 1
                        && column.lengths.length() > MIN_CODE_LENGTH
                        && !isMoney(column))
                || (exponents > 0 && (isCalledSo || numbers < values || exponents == numbers))
                || (numbers < values && (isCalledSo || isNumbering || isKey(column)));
    }

    public static boolean isKey(ColumnProfile column) {
        return Vocabulary.occursIn(Meaning.KEY, column.header);
    }

    public static boolean isMoney(ColumnProfile column) {
        String words = Vocabulary.wordsOf(column.header + " " + column.unit);
        return !column.numbers.currencies().isEmpty()
                || Vocabulary.occursIn(Meaning.MONEY, column.header)
                || Stream.of(words.split(" ", -1))
                        .anyMatch(word -> (word.length() > 2 || word.matches("\\p{Sc}"))
                                && !Vocabulary.currency(word).isEmpty());
    }

    /** The type of a column whose spelling is decided. */
    public static Decision decide(ColumnProfile column, FileFormat format) {
        boolean typed = format == FileFormat.PARQUET || format == FileFormat.AVRO;
        if (format == FileFormat.BANK_EXCHANGE && !BankFormat.isAmount(column.header)) {
            if (!BankFormat.isDate(column.header)) {
                return kind(column) == CellKind.TEXT
                        ? text(column)
                        : new Decision(DeclaredType.of("string"), "", Values.ANY);
            }
            if (kind(column) == CellKind.EMPTY) {
                return new Decision(new DeclaredType("date", "dd.MM.yyyy", "", ""), "", Values.ANY);
            }
        }
        if (!column.elapsed.format().isEmpty()) {
            return new Decision(
                    new DeclaredType("time", column.elapsed.format(), "", ""),
                    "minutes and seconds",
                    uniqueness(column));
        }
        return switch (kind(column)) {
            case EMPTY ->
                new Decision(DeclaredType.of("string"), "no value yet; the first ones give it a type", Values.NONE);
            case NUMBER -> number(column, typed);
            case TIME ->
                new Decision(
                        TimeFormats.of(column, typed || format.hasSheets()),
                        column.isUnique() ? "all different" : "",
                        uniqueness(column));
            case TEXT -> text(column);
        };
    }

    private static Values uniqueness(ColumnProfile column) {
        return column.isUnique() ? Values.UNIQUE : Values.ANY;
    }

    private static Decision number(ColumnProfile column, boolean typed) {
        NumberProfile sizes = column.sizes();
        if (!sizes.hasFractions
                && sizes.least >= LEAST_MILLIS
                && sizes.most <= MOST_MILLIS
                && Vocabulary.occursIn(Meaning.TIME, column.header)) {
            return new Decision(
                    new DeclaredType("timestamp", "epoch-millis", "", ""),
                    "milliseconds since 1970",
                    uniqueness(column));
        }
        if (column.needsFractions) {
            return new Decision(DeclaredType.of("number"), "", Values.ANY);
        }
        boolean fitsDecimal = sizes.integerDigits + sizes.scale <= DECIMAL_DIGITS;
        boolean isFraction = column.cells.has(CellType.PERCENT);
        boolean isPercent = isFraction || column.symbols.contains("%");
        // Amounts that were computed in binary, as those of typed formats may be, fit no fixed scale.
        boolean isAmount = isMoney(column) && !isKey(column) && !typed && !isFraction && sizes.scale <= 6;
        boolean isExact = isAmount || !sizes.fitsDouble || sizes.integerDigits > NumberProfile.DOUBLE_DIGITS - 3;
        // Programs that know only doubles write 1990.0.
        boolean areYears = sizes.areWhole && sizes.least >= FIRST_YEAR && sizes.most <= LAST_YEAR && !isExact;
        DeclaredType type =
                DeclaredType.of((sizes.hasFractions && !areYears) || isPercent || !fitsDecimal ? "number" : "integer");
        if (isExact && fitsDecimal && (sizes.hasFractions || isAmount)) {
            type = new DeclaredType(
                    "number",
                    "",
                    "",
                    "decimal(18," + Math.max(sizes.scale, Math.min(2, DECIMAL_DIGITS - sizes.integerDigits)) + ")");
        } else if (!sizes.fitsDouble || Double.isInfinite(sizes.most - sizes.least)) {
            return new Decision(DeclaredType.of("string"), "numbers with more digits than any type keeps", Values.ANY);
        }
        String range =
                column.isComplete() && !column.isConverted ? shown(sizes.least) + " to " + shown(sizes.most) : "";
        return new Decision(
                type,
                range,
                isFraction
                        ? Values.FRACTIONS
                        : isPercent ? Values.PERCENTS : sizes.hasFractions ? Values.ANY : uniqueness(column));
    }

    private static String shown(double number) {
        return ShortestDecimal.of(number).replaceAll("\\.0$", "");
    }

    private static Decision text(ColumnProfile column) {
        long values = column.count(Sign.VALUE);
        if (column.count(Sign.BOOLEAN) + column.count(Sign.MISSING_WORD) == values) {
            return new Decision(DeclaredType.of("boolean"), "", Values.ANY);
        }
        if (2 * column.count(Sign.NUMBER) > values) {
            return new Decision(
                    DeclaredType.of("string"),
                    isCode(column, values) ? "codes, not amounts" : "not only plain numbers",
                    uniqueness(column));
        }
        boolean choices = column.words.size() <= ColumnProfile.MOST_CHOICES && values >= 2L * FEW;
        String remark = choices
                ? column.words.stream()
                        .map(word -> UntrustedText.line(word, LONGEST_SHOWN))
                        .collect(Collectors.joining(", "))
                : column.isUnique() ? "all different" : "";
        return new Decision(DeclaredType.of("string"), remark, choices ? Values.CHOICES : uniqueness(column));
    }

    public static List<ColumnProfile> ofKind(Collection<ColumnProfile> profiles, CellKind kind) {
        return profiles.stream().filter(column -> kind(column) == kind).toList();
    }
}
