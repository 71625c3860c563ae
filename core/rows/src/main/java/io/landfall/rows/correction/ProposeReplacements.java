package io.landfall.rows.correction;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.ledger.RejectOverview.Proposal;
import io.landfall.rows.cell.AlikeTexts;
import io.landfall.rows.correction.RejectGroups.SeenValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds replacements that make many invalid values of a column valid: a digit for a letter that looks like it, nothing
 * for a unit, the usual separator of a date, or the allowed spelling of a word.
 */
final class ProposeReplacements {
    private static final int MAX_PROPOSALS = 3;
    private static final int MAX_SAMPLED = 50;
    private static final int MAX_CANDIDATES = 20;

    /** Fewer rows show no habit: a single "2 boxes" may mean 14. */
    private static final int MIN_ROWS_WITH_UNIT = 3;

    /** Latin and Cyrillic letters, each followed by the digit that it is mistaken for. */
    private static final String LOOKALIKES = "o0O0о0О0l1I1з3З3б6Б6";

    private static final Pattern AROUND_DIGITS = Pattern.compile("^[^\\d+.,(\\p{Pd}−]+(?=.*\\d)|(?<=\\d)\\D+$");

    /** Without these, a number would mean another one. */
    private static final Pattern MEANINGFUL = Pattern.compile(
            "(?iu)[<>≤≥%()\\p{Pd}−]|тыс|мл[нр]|thous|mill|(?<!\\p{L})(k|m|к|т|bn|mn|mio|tsd)(?!\\p{L})");

    private final Column column;
    private final int index;

    ProposeReplacements(DatasetContract contract, String name) {
        this.index = contract.indexOf(name);
        this.column = contract.columns().get(index);
    }

    /** Proposals for values that are sorted by frequency. No two are about the same value. */
    List<Proposal> of(List<SeenValue> values) {
        Set<SeenValue> left = new LinkedHashSet<>(values);
        List<Proposal> proposals = new ArrayList<>();
        while (proposals.size() < (column.allowed().isEmpty() ? MAX_PROPOSALS : MAX_CANDIDATES)) {
            Optional<Replacement> best = best(left.stream().limit(MAX_SAMPLED).toList());
            if (best.isEmpty()) {
                break;
            }
            List<SeenValue> mended = mended(best.get(), left);
            proposals.add(new Proposal(
                    withContext(best.get(), mended), rows(mended), mended.get(0).text()));
            mended.forEach(left::remove);
        }
        return proposals;
    }

    private Optional<Replacement> best(List<SeenValue> sample) {
        return sample.stream()
                .flatMap(value -> candidates(value.text()).stream())
                .distinct()
                .filter(each -> rows(mended(each, sample)) >= (each.by().isEmpty() ? MIN_ROWS_WITH_UNIT : 1))
                .limit(MAX_CANDIDATES)
                .max(Comparator.comparingLong(each -> rows(mended(each, sample))));
    }

    private List<Replacement> candidates(String value) {
        List<Replacement> candidates = new ArrayList<>();
        column.allowed().stream()
                .filter(word -> AlikeTexts.key(word).equals(AlikeTexts.key(value)))
                .forEach(word -> candidates.add(new Replacement(column.name(), value, false, word)));
        if (value.chars().noneMatch(Character::isDigit)) {
            return candidates;
        }
        for (int at = 0; at < LOOKALIKES.length(); at += 2) {
            candidates.add(part(LOOKALIKES.substring(at, at + 1), LOOKALIKES.substring(at + 1, at + 2)));
        }
        AROUND_DIGITS
                .matcher(value)
                .results()
                .map(MatchResult::group)
                .filter(MEANINGFUL.asPredicate().negate())
                .forEach(unit -> candidates.add(part(unit, "")));
        if (column.type().hasDate()) {
            candidates.addAll(List.of(part(",", "."), part("..", ".")));
        }
        return candidates;
    }

    private Replacement part(String text, String by) {
        return new Replacement(column.name(), text, true, by);
    }

    private List<SeenValue> mended(Replacement replacement, Collection<SeenValue> values) {
        return values.stream()
                .filter(value -> replacement
                        .applyTo(value.text())
                        .filter(text -> value.cells().problem(index, text).isEmpty())
                        .isPresent())
                .toList();
    }

    private static long rows(List<SeenValue> values) {
        return values.stream().mapToLong(SeenValue::rows).sum();
    }

    /** Adds the characters around the part that all values share, so that people recognize it. */
    private Replacement withContext(Replacement plain, List<SeenValue> values) {
        String first = values.get(0).text();
        if (values.size() == 1) {
            return new Replacement(
                    column.name(), first, false, plain.applyTo(first).orElseThrow());
        }
        if (plain.by().isEmpty()) {
            return plain;
        }
        int from = first.indexOf(plain.text());
        int to = from + plain.text().length();
        while (from > 0 && doesTheSame(first.substring(from - 1, to), plain, values)) {
            from--;
        }
        while (to < first.length() && doesTheSame(first.substring(from, to + 1), plain, values)) {
            to++;
        }
        return widened(first.substring(from, to), plain);
    }

    private boolean doesTheSame(String text, Replacement plain, List<SeenValue> values) {
        Replacement wider = widened(text, plain);
        return text.chars().noneMatch(each -> Character.isSurrogate((char) each))
                && values.stream().allMatch(value -> wider.applyTo(value.text()).equals(plain.applyTo(value.text())));
    }

    private Replacement widened(String text, Replacement plain) {
        return part(text, text.replace(plain.text(), plain.by()));
    }
}
