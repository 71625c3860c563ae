package io.landfall.reading.header;

import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.recording.Units;
import io.landfall.contract.reading.Conversion;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.HeaderKey;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A header's name, and what may be its unit.
 *
 * @param name as it is written, without a unit in its middle
 */
public record HeaderUnit(String name, String unit) {
    /** {@code U/mV}, {@code alt_ft}. */
    private static final Pattern SUFFIX = Pattern.compile("(.+?)(?:/(.+)|[_ ]([^_ ]+))");

    /** A price per kilogram is a thousandth of that per tonne, and not the other way round. */
    private static final Pattern PER = Pattern.compile("(?iu).*(?:(?<!\\p{L})(?:per|pro|je|за|на)_?|/)");

    private static final Pattern WORD = Pattern.compile("['’]000s?|\\p{L}+|\\d+|\\p{Sc}");
    /** What may stand before a unit. */
    private static final Pattern OPENING =
            Pattern.compile("(?iu)[,(\\[]\\s*(?:(?:" + String.join("|", Vocabulary.of(Meaning.IN)) + ")\\s)?");

    private static final Pattern PIECE = Pattern.compile("[^\\s,()\\[\\]]+");
    private static final List<String> SCALES = List.of("", "thousand", "million", "billion");

    /** Divides a header. */
    public static HeaderUnit of(String header) {
        return inTheMiddle(header).orElseGet(() -> atTheEnd(header));
    }

    /** The upper row of a header has the unit of all columns below it, as in "Payroll, thousand EUR bonuses". */
    private static Optional<HeaderUnit> inTheMiddle(String header) {
        for (Matcher opening = OPENING.matcher(header); opening.find(); ) {
            Matcher words = PIECE.matcher(header).region(opening.end(), header.length());
            boolean hasWord = words.find();
            while (hasWord && isBeforeMeasure(words.group())) {
                hasWord = words.find();
            }
            if (hasWord && isUnit(words.group())) {
                String rest = header.substring(words.end()).replaceFirst("^[)\\],\\s]+", "");
                String next = rest.split("[\\s)\\]]", 2)[0];
                if (!next.isEmpty()
                        && !Vocabulary.isUnit(rest)
                        && !isBeforeMeasure(next)
                        && !isUnit(FormulaNames.unitIn(rest))) {
                    return Optional.of(new HeaderUnit(
                            header.substring(0, opening.start()).strip() + " " + rest,
                            header.substring(opening.end(), words.end()).strip()));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isBeforeMeasure(String piece) {
        return !Vocabulary.scale(piece.replaceFirst("\\.$", "")).isEmpty();
    }

    private static boolean isUnit(String piece) {
        return !piece.isEmpty()
                && (Vocabulary.isUnit(piece)
                        || new HeaderUnit("", piece)
                                .words().stream()
                                        .limit(2)
                                        .anyMatch(word ->
                                                !Vocabulary.measure(word).isEmpty()));
    }

    private static HeaderUnit atTheEnd(String header) {
        Matcher suffix = SUFFIX.matcher(header);
        if (!FormulaNames.unitIn(header).isEmpty() || !suffix.matches()) {
            return new HeaderUnit(FormulaNames.withoutUnit(header), FormulaNames.unitIn(header));
        }
        // A scale belongs to the unit behind it, as in "Amount thousand USD".
        Matcher before = SUFFIX.matcher(suffix.group(1));
        boolean hasScale = before.matches() && new HeaderUnit("", before.group().substring(before.end(1))).scale() > 0;
        int start = (hasScale ? before.end(1) : suffix.end(1)) + 1;
        return new HeaderUnit(header.substring(0, start).strip(), header.substring(start));
    }

    /** A header without the scale of its unit, as "Sales, EUR" for "Sales, thousand EUR". */
    public static String withoutScale(String header) {
        HeaderUnit own = of(header);
        return own.scale() > 0 && own.hasMeasure()
                ? WORD.matcher(header)
                        .replaceAll(word -> Vocabulary.scale(word.group()).isEmpty() ? "$0" : "")
                : header;
    }

    /** Equal for the headers of one quantity. */
    public String key() {
        return HeaderKey.of(name);
    }

    /**
     * How the numbers below this header of a table become those below another one; empty unless only a factor is between them.
     * Single letters may name anything, as in "Vitamin C".
     */
    public Optional<Conversion> to(HeaderUnit other) {
        if (!key().equals(other.key())
                || unit.isEmpty()
                || other.unit.isEmpty()
                || PER.matcher(name).matches()) {
            return Optional.empty();
        }
        if (scale() != other.scale()) {
            return Optional.of(scaledTo(other)).filter(any -> measure().equals(other.measure()));
        }
        return Units.conversion(unit, other.unit)
                .filter(conversion -> conversion.offset().signum() == 0
                        && unit.length() + other.unit.length() > 2
                        && !SummedHeaders.isNeverSummed(name));
    }

    /** The factor between the scales of both units, whatever they measure. */
    public Conversion scaledTo(HeaderUnit other) {
        return new Conversion(thousands(scale()), BigDecimal.ZERO, thousands(other.scale()));
    }

    /** Whether both state a unit, and their numbers can't stand in one column as they are. */
    boolean differsFrom(HeaderUnit other) {
        return (scale() != other.scale() && hasMeasure() && other.hasMeasure())
                || new HeaderUnit(name, other.unit).to(this).isPresent();
    }

    private boolean hasMeasure() {
        return words().stream().anyMatch(word -> !Vocabulary.measure(word).isEmpty());
    }

    /** 1 for thousands, 2 for millions, 3 for billions, and otherwise 0. */
    public int scale() {
        return words().stream()
                .mapToInt(word -> SCALES.indexOf(Vocabulary.scale(word)))
                .max()
                .orElse(0);
    }

    /** The unit without its scale. */
    private List<String> measure() {
        return words().stream()
                .filter(word -> Vocabulary.scale(word).isEmpty()
                        && !Vocabulary.is(Meaning.IN, word)
                        && !Vocabulary.is(Meaning.OF, word))
                .map(word -> Vocabulary.measure(word).isEmpty() ? HeaderKey.of(word) : Vocabulary.measure(word))
                .toList();
    }

    private List<String> words() {
        return WORD.matcher(unit).results().map(MatchResult::group).toList();
    }

    private static BigDecimal thousands(int scale) {
        return BigDecimal.ONE.scaleByPowerOfTen(3 * scale);
    }
}
