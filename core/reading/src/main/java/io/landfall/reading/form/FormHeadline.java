package io.landfall.reading.form;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Guesses the figure that stands for a whole form: money rather than a count, and a total rather than its parts. */
public final class FormHeadline {
    private FormHeadline() {}

    /** The first of some columns that has money, or else the first. */
    public static String column(DatasetContract contract, List<String> columns) {
        return columns.stream()
                .filter(name -> isMoney(contract, name))
                .findFirst()
                .orElse(columns.get(0));
    }

    /** Of the lines with money, if any say so: the only one that is called a total, or else the first. */
    public static Optional<String> line(List<String> lines) {
        List<String> money = lines.stream().filter(FormHeadline::isMoney).toList();
        List<String> candidates = money.isEmpty() ? lines : money;
        List<String> totals = candidates.stream()
                .filter(line -> Vocabulary.starts(Meaning.SURE_TOTAL, line) || Vocabulary.starts(Meaning.TOTAL, line))
                .toList();
        return (totals.size() == 1 ? totals : candidates).stream().findFirst();
    }

    /** Whether the title or the unit of a column names a currency. */
    public static boolean isMoney(DatasetContract contract, String column) {
        return isMoney(contract.columns().get(contract.indexOf(column)).titleWithUnit());
    }

    /** Whether it names a currency. */
    static boolean isMoney(String name) {
        return Stream.of(name.split("[^\\p{L}\\p{Sc}]+", -1))
                .anyMatch(word -> !word.isEmpty() && !Vocabulary.currency(word).isEmpty());
    }
}
