package io.landfall.reading.form;

import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.check.FormArithmetic;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the sums, differences and ratios that the figures of some forms prove, among their lines or among their columns. An equation
 * must hold in most samples, and with more digits than chance explains. So "of which" lines that give only a part of a total prove none.
 * Nor do figures that rise evenly, as invented ones often do.
 */
public final class ProvenFormulas {
    private static final int MAX_SIGNED_TERMS = 6;
    private static final double MIN_DIGITS = 6;

    private final List<Term> terms;

    /** A line or a column, with its figure in each sample. */
    public static final class Term {
        private final String name;
        private final int indent;
        private final boolean isPart;
        private final boolean isTotal;
        private final double[] values;
        private final double[] errors;

        /** Takes its name in formulas, and its label and indent in the form. */
        public Term(String name, String label, int indent, List<BigDecimal> figures) {
            int digits = FormArithmetic.usualDigits(figures.stream());
            this.name = FormulaText.bracketed(name);
            this.indent = indent;
            this.isPart = Vocabulary.starts(Vocabulary.Meaning.PART, label);
            this.isTotal = Vocabulary.occursIn(Vocabulary.Meaning.TOTAL, label);
            this.values = figures.stream().mapToDouble(BigDecimal::doubleValue).toArray();
            this.errors = figures.stream()
                    .mapToDouble(figure -> figure.signum() == 0 ? 0 : FormArithmetic.error(figure, digits))
                    .toArray();
        }

        private boolean isUsed() {
            return Arrays.stream(values).anyMatch(value -> value != 0);
        }
    }

    /** Takes the amounts in their order, without ratios. */
    public ProvenFormulas(List<Term> terms) {
        this.terms = List.copyOf(terms);
    }

    /** The sums and differences of neighbours. Each one hides its parts, so that totals become the neighbours of other totals. */
    public List<String> sums() {
        return sums(term -> true);
    }

    /** Those of the {@link #sums} whose line is called a total, or has "of which" or indented lines below it. */
    public List<String> sumsOfTotals() {
        return sums(term -> term.isTotal
                || terms.stream()
                        .skip(terms.indexOf(term) + 1L)
                        .limit(1)
                        .anyMatch(next -> next.isPart || next.indent > term.indent));
    }

    private List<String> sums(Predicate<Term> mayBeTotal) {
        List<Term> open = new ArrayList<>(terms);
        Map<Term, String> found = new HashMap<>();
        // A total above its parts comes first: read upwards, its last part would be a difference.
        for (int at = open.size() - 1; at >= 0; at--) {
            Term total = open.get(at);
            List<Term> below = open.subList(at + 1, open.size());
            if (mayBeTotal.test(total)) {
                sum(total, below, true).ifPresent(formula -> found.put(total, formula));
            }
        }
        Collections.reverse(open);
        for (Term total : terms) {
            if (mayBeTotal.test(total) && open.contains(total) && !found.containsKey(total)) {
                List<Term> above = open.subList(open.indexOf(total) + 1, open.size());
                sum(total, above, false).ifPresent(formula -> found.put(total, formula));
            }
        }
        return terms.stream()
                .filter(found::containsKey)
                .map(term -> term.name + " = " + found.get(term))
                .toList();
    }

    /** The formula of the first few neighbours, which it removes. "Of which" lines among them may be left out. */
    private Optional<String> sum(Term total, List<Term> neighbours, boolean areBelow) {
        int level = areBelow && !neighbours.isEmpty() ? neighbours.get(0).indent : total.indent;
        List<Term> main = neighbours.stream()
                .filter(term -> (areBelow && term.equals(neighbours.get(0))) || (!term.isPart && term.indent <= level))
                .toList();
        for (List<Term> near : new LinkedHashSet<>(List.of(List.copyOf(neighbours), main))) {
            // Revenue, costs and profit are no total with two parts.
            int fewest =
                    areBelow && level <= total.indent && near.stream().limit(1).noneMatch(term -> term.isPart) ? 3 : 2;
            for (int count = fewest; count <= near.size() && total.isUsed(); count++) {
                List<Term> parts = near.subList(0, count);
                boolean hasUnusedPart = count < near.size()
                        && !near.get(count).isUsed()
                        && near.get(count).indent == near.get(0).indent;
                Optional<String> formula =
                        signed(total, parts, areBelow).filter(text -> !hasUnusedPart || !text.startsWith("SUM"));
                if (formula.isPresent()) {
                    neighbours
                            .subList(0, neighbours.indexOf(parts.get(count - 1)) + 1)
                            .clear();
                    return formula;
                }
            }
        }
        return Optional.empty();
    }

    /** A bit of the signs subtracts its part. The sign of a part that is always 0 is unknown. */
    private Optional<String> signed(Term total, List<Term> parts, boolean onlyAdds) {
        boolean maySubtract =
                !onlyAdds && parts.size() <= MAX_SIGNED_TERMS && parts.stream().allMatch(Term::isUsed);
        List<Term> run = Stream.concat(Stream.of(total), parts.stream()).toList();
        for (int signs = 0; signs < (maySubtract ? (1 << parts.size()) - 1 : 1); signs++) {
            List<Term> added = new ArrayList<>();
            List<Term> subtracted = new ArrayList<>();
            for (int part = 0; part < parts.size(); part++) {
                (((signs >> part) & 1) == 0 ? added : subtracted).add(parts.get(part));
            }
            if (proves(
                            total,
                            at -> added.stream()
                                            .mapToDouble(term -> term.values[at])
                                            .sum()
                                    - subtracted.stream()
                                            .mapToDouble(term -> term.values[at])
                                            .sum(),
                            at -> parts.stream()
                                    .mapToDouble(term -> term.errors[at])
                                    .sum(),
                            at -> risesEvenly(run, at))
                    && parts.stream().filter(Term::isUsed).count() > 1) {
                return Optional.of(
                        signs == 0
                                ? "SUM(" + joined(added, ", ") + ")"
                                : joined(added, " + ") + " - " + joined(subtracted, " - "));
            }
        }
        return Optional.empty();
    }

    /** Whether each figure of a sample is the same step from the one before. Any 50, 100, 150, 200 has 200 = 100 + 150 - 50. */
    private static boolean risesEvenly(List<Term> run, int sample) {
        return IntStream.range(2, run.size()).allMatch(at -> {
            Term first = run.get(at - 2);
            Term middle = run.get(at - 1);
            Term last = run.get(at);
            return Math.abs(first.values[sample] - 2 * middle.values[sample] + last.values[sample])
                    <= first.errors[sample] + 2 * middle.errors[sample] + last.errors[sample];
        });
    }

    private String joined(List<Term> some, String sign) {
        return terms.stream().filter(some::contains).map(term -> term.name).collect(Collectors.joining(sign));
    }

    /** The equation of a ratio, if exactly one pair of the amounts gives it. */
    public Optional<String> ratio(Term ratio) {
        List<Term> used =
                terms.stream().filter(term -> ratio.isUsed() && term.isUsed()).toList();
        List<String> found = new ArrayList<>();
        for (Term top : used) {
            for (Term bottom : used) {
                for (int factor : new int[] {1, 100, 1000}) {
                    IntToDoubleFunction value = at -> factor * top.values[at] / bottom.values[at];
                    IntToDoubleFunction error =
                            at -> (factor * top.errors[at] + Math.abs(ratio.values[at]) * bottom.errors[at])
                                    / Math.abs(bottom.values[at]);
                    if (!top.equals(bottom) && proves(ratio, value, error, at -> false)) {
                        found.add(ratio.name + " = " + top.name + " / " + bottom.name
                                + (factor == 1 ? "" : " * " + factor));
                    }
                }
            }
        }
        return found.stream().filter(any -> found.size() == 1).findFirst();
    }

    /** A quarter of the samples may have mistakes. A figure that repeats proves nothing new, nor does a trivial sample. */
    private static boolean proves(
            Term target, IntToDoubleFunction value, IntToDoubleFunction error, IntPredicate isTrivial) {
        Map<Double, Double> digits = new HashMap<>();
        int matches = 0;
        int mistakes = 0;
        for (int at = 0; at < target.values.length && mistakes <= matches + 8; at++) {
            double figure = target.values[at];
            if (figure == 0) {
                continue;
            }
            double difference = Math.abs(figure - value.applyAsDouble(at));
            if (Double.isFinite(difference) && difference <= target.errors[at] + error.applyAsDouble(at)) {
                matches++;
                if (!isTrivial.test(at)) {
                    digits.put(figure, Math.log10(Math.abs(figure) / 2 / Math.max(difference, target.errors[at])));
                }
            } else {
                mistakes++;
            }
        }
        return matches >= 3 * mistakes
                && digits.values().stream().mapToDouble(Double::doubleValue).sum() >= MIN_DIGITS;
    }
}
