package io.landfall.reading.header;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.TitleQuestions;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rows per second that a line above the header states: {@code Sample rate: 2 kHz}, or {@code Interval (ms): 20}. */
public final class StatedRate {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}( \\d{3})*([.,]\\d{1,12})?([eE][-+]?\\d{1,2})?");
    private static final Pattern AMBIGUOUS = Pattern.compile("[1-9]\\d{0,2},\\d{3}");
    private static final Pattern HERTZ = Pattern.compile("(?iuU)\\b([kкmм]?)(hz|гц|sps|sa? s)\\b");
    private static final MathContext DIGITS = new MathContext(12);

    private StatedRate() {}

    /** The rate in the {@link TitleParameters}; empty unless they state exactly one. */
    public static Optional<BigDecimal> in(Map<String, String> titles) {
        List<BigDecimal> rates = titles.entrySet().stream()
                .flatMap(title -> of(title.getKey().replaceFirst("^title\\.", ""), title.getValue()).stream())
                .map(rate -> new BigDecimal(rate.stripTrailingZeros().toPlainString()))
                .distinct()
                .toList();
        return rates.size() == 1 ? Optional.of(rates.get(0)) : Optional.empty();
    }

    private static Optional<BigDecimal> of(String key, String value) {
        List<String> numbers =
                NUMBER.matcher(value).results().map(found -> found.group()).toList();
        if (numbers.size() != 1
                || value.contains("%")
                || AMBIGUOUS.matcher(numbers.get(0)).matches()) {
            return Optional.empty();
        }
        BigDecimal number = new BigDecimal(numbers.get(0).replace(" ", "").replace(',', '.'));
        if (number.signum() == 0) {
            return Optional.empty();
        }
        String behind = Vocabulary.wordsOf(value.replace(numbers.get(0), " ").toLowerCase(Locale.ROOT));
        String words = Vocabulary.wordsOf(key.toLowerCase(Locale.ROOT)) + " " + behind;
        boolean isRate = Vocabulary.occursIn(Meaning.SAMPLE_RATE, words);
        Matcher hertz = HERTZ.matcher(words);
        if (hertz.find()) {
            int zeros = hertz.group(1).isEmpty() ? 0 : "kк".contains(hertz.group(1)) ? 3 : 6;
            return Optional.of(number.movePointRight(zeros)).filter(any -> isRate || words.startsWith("rate "));
        }
        Optional<TimeBase.Unit> unit = Stream.of(words.split(" ", -1))
                .flatMap(word -> TimeBase.Unit.of(word).stream())
                .findFirst();
        if (unit.isEmpty()) {
            return Optional.of(number).filter(any -> isRate && behind.isEmpty());
        }
        return unit.filter(any -> Vocabulary.occursIn(Meaning.SAMPLE_INTERVAL, words))
                .map(known -> BigDecimal.valueOf(known.divisor())
                        .divide(number.multiply(BigDecimal.valueOf(known.factor())), DIGITS));
    }

    /** Asks about a run that states another rate than its contract, since all its times would be wrong. */
    public static void check(DatasetContract contract, List<Row> titles, Decisions decisions)
            throws UnreadableFileException {
        Optional<BigDecimal> declared = Recording.rateOf(contract);
        Optional<BigDecimal> other =
                declared.flatMap(rate -> in(TitleParameters.of(titles)).filter(own -> own.compareTo(rate) != 0));
        if (other.isPresent()) {
            String found = other.get().toPlainString();
            String rate = declared.orElseThrow().toPlainString();
            decisions.decide(
                    TitleQuestions.rate(Recording.timeOf(contract).orElseThrow().column(), found, rate));
        }
    }
}
