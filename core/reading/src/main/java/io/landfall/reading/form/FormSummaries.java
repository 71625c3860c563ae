package io.landfall.reading.form;

import io.landfall.contract.internal.total.Measure.Summary;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Guesses how the lines or the columns of a form are summarised over time: by their words, and by opening + in − out = closing.
 * A profit follows from its revenue in the same way, so the equation counts only if words name one end as a balance, or if one
 * form opens with what another closes with.
 */
public final class FormSummaries {
    private static final int MIN_MOVES = 2;
    private static final int MAX_MOVES = 6;
    private static final int MAX_SAMPLES = 600;
    private static final Pattern YEAR_OF_STUDY = Pattern.compile("(?iU)\\b([1-7]|[IV]{1,3})(-?й)?\\s+курс\\b");

    /** A line that begins like «Произведено» or «Погашена» says what was done in the period. */
    private static final Pattern DONE =
            Pattern.compile("(?isu)\\P{L}*\\p{L}{3,}[её]н[аоы](?!\\p{L}).*|\\P{L}*\\p{L}{3,}ан[оы](?!\\p{L}).*");

    private final List<String> names;
    private final List<Sample> samples;

    /**
     * A figure for each name, from one form; 0 for a missing one.
     *
     * @param place the column that gives the figures of lines, or the line that gives those of columns
     */
    public record Sample(int place, List<Double> values) {}

    private FormSummaries(List<String> names, List<Sample> samples) {
        this.names = names;
        this.samples = samples.stream().limit(MAX_SAMPLES).toList();
    }

    /**
     * A summary for each line. Where the {@code headers} say what is measured, such as wages or hirings, the line "Total staff" says
     * only whose they are.
     */
    public static List<Summary> ofLines(List<String> lines, List<String> headers, List<Sample> samples) {
        boolean namesGroups = headers.stream()
                .anyMatch(header -> FormHeadline.isMoney(header)
                        || moves(header)
                        || isCount(header)
                        || isAveraged(header)
                        || Vocabulary.occursIn(Meaning.STANDING, header));
        return withParts(
                lines,
                Wholes.ofLines(lines),
                new FormSummaries(lines, samples).corrected(line -> ofLine(line, namesGroups)));
    }

    /** A summary for each column of figures. {@code numbers} are those that the form prints below the headers, if any. */
    public static List<Summary> ofColumns(List<String> headers, List<String> numbers, List<Sample> samples) {
        return withParts(
                headers,
                Wholes.ofColumns(headers, numbers),
                new FormSummaries(headers, samples).corrected(FormSummaries::ofColumn));
    }

    /** A part of a headcount is a headcount. A part that does not say of what may be one of any before it, so these must agree. */
    private static List<Summary> withParts(List<String> names, Map<Integer, Integer> wholes, List<Summary> own) {
        List<Summary> summaries = new ArrayList<>(own);
        Set<Summary> earlier = EnumSet.noneOf(Summary.class);
        for (int at = 0; at < names.size(); at++) {
            String name = names.get(at);
            boolean follows = own.get(at) == Summary.SUM && !moves(name);
            if (wholes.containsKey(at)) {
                summaries.set(at, follows ? summaries.get(wholes.get(at)) : own.get(at));
            } else if (Vocabulary.starts(Meaning.PART_OF_EARLIER, name) && earlier.size() == 1) {
                summaries.set(at, follows ? earlier.iterator().next() : own.get(at));
            } else {
                earlier.add(own.get(at));
            }
        }
        return summaries;
    }

    /**
     * The lines that take the summary of their total, since another of its terms has it: only the first part of a headcount says
     * "of which". A closing balance passes nothing on to its moves.
     */
    public static List<String> likeTheirTotal(Summary total, List<String> terms, Function<String, Summary> summaries) {
        List<String> plain =
                terms.stream().filter(term -> summaries.apply(term) != total).toList();
        boolean areParts = plain.size() < terms.size()
                && terms.stream().anyMatch(term -> Vocabulary.starts(Meaning.PART, term))
                && plain.stream().allMatch(term -> summaries.apply(term) == Summary.SUM && !moves(term));
        return areParts ? plain : List.of();
    }

    public static List<String> having(Summary wanted, List<String> names, List<Summary> summaries) {
        return IntStream.range(0, names.size())
                .filter(at -> summaries.get(at) == wanted)
                .mapToObj(names::get)
                .toList();
    }

    private static Summary ofLine(String line, boolean namesGroups) {
        boolean isDone = DONE.matcher(line).matches() && !Vocabulary.occursIn(Meaning.CLOSING, line);
        boolean isLevel = Vocabulary.occursIn(Meaning.STANDING, line) && !(isDone && moves(line));
        if (line.matches(".*[,(] ?%.*|.*, [\\p{L}.]{1,5}/[\\p{L}\\d. ]{1,6}") || (namesRatio(line) && !isLevel)) {
            return Summary.NONE;
        }
        if (isAveraged(line)) {
            return Summary.AVERAGED;
        }
        if (Vocabulary.occursIn(Meaning.INITIAL, line)) {
            return Summary.FIRST;
        }
        boolean isGroup =
                namesGroups && (Vocabulary.starts(Meaning.SURE_TOTAL, line) || Vocabulary.starts(Meaning.TOTAL, line));
        return isLevel
                        || (isCount(line) && !isGroup)
                        || closes(line)
                        || Vocabulary.occursIn(Meaning.YEAR_TO_DATE, line)
                        || (Vocabulary.occursIn(Meaning.HELD, line) && !moves(line) && !isDone)
                ? Summary.LAST
                : Summary.SUM;
    }

    private static Summary ofColumn(String header) {
        if (opens(header)) {
            return Summary.FIRST;
        }
        if (isAveraged(header) && !Vocabulary.occursIn(Meaning.RUNNING, header)) {
            return Summary.AVERAGED;
        }
        boolean isLevel =
                Vocabulary.occursIn(Meaning.STANDING, header) && !moves(header) && !FormHeadline.isMoney(header);
        return isLevel || isCount(header) || Vocabulary.occursIn(Meaning.RUNNING, header) || closes(header)
                ? Summary.LAST
                : Summary.SUM;
    }

    /** Whether it counts what exists, such as staff or beds, and not what has come or gone. */
    private static boolean isCount(String name) {
        return Vocabulary.occursIn(Meaning.EXISTING, name) && !moves(name) && !FormHeadline.isMoney(name);
    }

    /** Whether words name a ratio or a price. "Average headcount" is none, nor the pay "by tariff", nor a year of study, «2 курс». */
    public static boolean namesRatio(String name) {
        String words = " " + Vocabulary.wordsOf(YEAR_OF_STUDY.matcher(name).replaceAll(" ")) + " ";
        for (Meaning amount : List.of(Meaning.AVERAGED, Meaning.NO_RATIO)) {
            for (String phrase : Vocabulary.of(amount)) {
                words = words.replace(" " + phrase + " ", " ");
            }
        }
        return Vocabulary.occursIn(Meaning.RATIO, words);
    }

    /** "Wages of the average headcount" are an amount. */
    private static boolean isAveraged(String name) {
        return Vocabulary.occursIn(Meaning.AVERAGED, name) && !FormHeadline.isMoney(name) && !namesRatio(name);
    }

    private static boolean opens(String name) {
        return Vocabulary.occursIn(Meaning.INITIAL, name) || (Vocabulary.starts(Meaning.OPENING, name) && !moves(name));
    }

    private static boolean closes(String name) {
        return Vocabulary.occursIn(Meaning.CLOSING, name) && !moves(name);
    }

    private static boolean moves(String name) {
        return Vocabulary.occursIn(Meaning.MOVED, name);
    }

    private List<Summary> corrected(Function<String, Summary> byWords) {
        List<Summary> summaries = new ArrayList<>(names.stream().map(byWords).toList());
        List<Integer> terms = IntStream.range(0, names.size())
                .filter(at -> summaries.get(at) != Summary.NONE && !Vocabulary.starts(Meaning.PART, names.get(at)))
                .boxed()
                .toList();
        int from = 0;
        while (from < terms.size()) {
            List<Integer> account = account(terms.subList(from, terms.size()));
            if (!account.isEmpty()) {
                account.forEach(at -> summaries.set(at, Summary.SUM));
                summaries.set(account.get(0), Summary.FIRST);
                summaries.set(account.get(account.size() - 1), Summary.LAST);
            }
            from += Math.max(1, account.size());
        }
        return summaries;
    }

    /** The terms from an opening balance to its closing one; none unless the first is such a balance. */
    private List<Integer> account(List<Integer> terms) {
        for (int moves = MIN_MOVES; moves <= MAX_MOVES && moves + 1 < terms.size(); moves++) {
            List<Integer> account = terms.subList(0, moves + 2);
            if (account.subList(1, moves + 1).stream().map(names::get).noneMatch(name -> opens(name) || closes(name))
                    && areBalances(terms.get(0), terms.get(moves + 1))
                    && IntStream.range(0, 1 << moves).anyMatch(signs -> addsUp(account, signs))) {
                return account;
            }
        }
        return List.of();
    }

    private boolean areBalances(int opening, int closing) {
        String name = names.get(opening);
        if (opens(name)) {
            return true;
        }
        if (moves(name) || closes(name) || Vocabulary.occursIn(Meaning.INCOME, name)) {
            return false;
        }
        return closes(names.get(closing)) || isCarriedOver(opening, closing);
    }

    /** Of two periods, half of the samples can show it. */
    private boolean isCarriedOver(int opening, int closing) {
        List<Sample> changed = samples.stream()
                .filter(sample ->
                        !sample.values().get(opening).equals(sample.values().get(closing)))
                .toList();
        Set<Map.Entry<Integer, Double>> closed = changed.stream()
                .map(sample -> Map.entry(sample.place(), sample.values().get(closing)))
                .collect(Collectors.toSet());
        long carried = changed.stream()
                .map(sample -> Map.entry(sample.place(), sample.values().get(opening)))
                .filter(opened -> opened.getValue() != 0 && closed.contains(opened))
                .count();
        return carried > 0 && 4 * carried >= changed.size();
    }

    /** A bit of {@code signs} subtracts its move. A few samples may have mistakes. Without moves both ways it is only a total. */
    private boolean addsUp(List<Integer> account, int signs) {
        int proofs = 0;
        int mistakes = 0;
        for (Sample sample : samples) {
            double closing = sample.values().get(account.get(account.size() - 1));
            double in = 0;
            double out = 0;
            for (int move = 0; move < account.size() - 2; move++) {
                double value = sample.values().get(account.get(move + 1)) * (((signs >> move) & 1) == 0 ? 1 : -1);
                in += Math.max(0, value);
                out -= Math.min(0, value);
            }
            double error = sample.values().get(account.get(0)) + in - out - closing;
            if (Math.abs(error) > 1e-12 * (in + out + Math.abs(closing))) {
                mistakes++;
            } else if (in > 0 && out > 0) {
                proofs++;
            }
        }
        return proofs > 3 * mistakes;
    }
}
