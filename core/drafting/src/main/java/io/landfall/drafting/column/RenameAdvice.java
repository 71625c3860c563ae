package io.landfall.drafting.column;

import io.landfall.audit.folder.JoinAudit.Verdict;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.value.AmountHeaders;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.HeaderHistory;
import io.landfall.reading.header.HeaderHistory.Field;
import io.landfall.reading.header.HeaderHistory.Match;
import io.landfall.reading.header.HeaderHistory.Reason;
import io.landfall.reading.header.HeaderHistory.Spelling;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a draft recommends for a possible rename, and says about it: by the order of the files, the words, and the audit's verdict. */
final class RenameAdvice {
    private static final int MAX_PAIRS = 8;

    private final JudgedJoins judged;
    private final List<HeaderHistory.File> heads;
    private final Set<String> summed;

    /** What is recommended for headers that may be those of one column. */
    enum Advice {
        JOIN,
        APART,
        NONE
    }

    /** Takes the tables, the header of each, and the headers that are added up. */
    RenameAdvice(List<FileSample.Table> tables, List<HeaderHistory.File> heads, Set<String> summed) {
        this.judged = new JudgedJoins(tables);
        this.heads = heads;
        this.summed = summed;
    }

    /** The index of the first of some headers that the audit supports as the new name, or else 0. */
    int firstSupported(Spelling earlier, List<Spelling> candidates) {
        return IntStream.range(0, candidates.size())
                .filter(index -> judged.of(earlier, candidates.get(index)) == Verdict.SUPPORTED)
                .findFirst()
                .orElse(0);
    }

    /** Empty if a match is evident, or if a person chooses among headers. */
    Optional<Advice> advice(Match match) {
        boolean isGuess = match.reason() == Reason.GUESS;
        if (match.reason() == Reason.EVIDENT) {
            return Optional.of(Advice.JOIN).filter(any -> match.rivals().isEmpty() && isContradicted(match));
        }
        if (match.reason() == Reason.NAME && !match.rivals().isEmpty() && !isOnlySupported(match)) {
            return Optional.empty();
        }
        if (mayBeTwoMeasures(match) || (isGuess && !isTotal(match.earlier()))) {
            return Optional.of(adviceIfUnlike(match));
        }
        if (isGuess) {
            return Optional.of(Advice.JOIN).filter(any -> isOnlySupported(match));
        }
        boolean isUnlike = isContradicted(match) ? !match.hasSameMainWords() : mayBeChance(match);
        return Optional.of(isUnlike ? adviceIfUnlike(match) : Advice.JOIN);
    }

    /** A header that a table has twice takes no alias, so its column must stay in its place. */
    boolean canBeDeclared(Match match) {
        return match.earlier().field() == match.later().field()
                || !(judged.isRepeated(match.earlier()) || judged.isRepeated(match.later()));
    }

    private boolean mayBeChance(Match match) {
        return match.reason() == Reason.VALUES
                && !isTotal(match.earlier())
                && judged.isAmongMany(match.earlier(), match.later())
                && verdict(match) != Verdict.SUPPORTED;
    }

    private boolean isOnlySupported(Match match) {
        return verdict(match) == Verdict.SUPPORTED
                && match.rivals().stream().noneMatch(rival -> judged.of(match.earlier(), rival) == Verdict.SUPPORTED);
    }

    /** The size of other numbers than amounts says little, since serial numbers grow. */
    private boolean isContradicted(Match match) {
        return (hasAmounts(match) || match.reason() == Reason.VALUES) && verdict(match) == Verdict.CONTRADICTED;
    }

    private Verdict verdict(Match match) {
        return judged.of(match.earlier(), match.later());
    }

    boolean hasAmounts(Match match) {
        return summed.contains(match.earlier().header())
                || summed.contains(match.later().header());
    }

    /** Senders may have their own words for the total, and a wrong answer either way falsifies it. Only opposites are clear. */
    private Advice adviceIfUnlike(Match match) {
        return !areOpposite(match) && (isTotal(match.earlier()) || isTotal(match.later())) ? Advice.NONE : Advice.APART;
    }

    private static boolean areOpposite(Match match) {
        List<String> both = List.of(match.earlier().header(), match.later().header());
        return Stream.of(List.of(Meaning.INCOME, Meaning.EXPENSE), List.of(Meaning.PLAN, Meaning.ACTUAL))
                .anyMatch(sides -> sides.stream()
                        .allMatch(side -> both.stream().anyMatch(header -> Vocabulary.occursIn(side, header))));
    }

    /** Whether a header is the first sum of its file, with money before quantities, and prices last. */
    private boolean isTotal(Spelling header) {
        List<Field> fields = heads.get(header.files().get(0)).fields();
        return fields.stream()
                .filter(Field::isSummed)
                .min(Comparator.comparing((Field field) ->
                                SummedHeaders.isNeverSummed(field.header()) && !SummedHeaders.isStock(field.header()))
                        .thenComparing(field ->
                                SummedHeaders.isQuantity(field.header()) || DraftTotals.countsEvents(field.header())))
                .equals(Optional.of(fields.get(header.field())));
    }

    /**
     * Revenue and cost look alike, too. Numbers are likely renamed only if all files with one header precede those with the other.
     * Without dates, the numbers in their names give the order. Single months of a series may have other headers too.
     */
    private boolean mayBeTwoMeasures(Match match) {
        List<Integer> earlier = match.earlier().files();
        Optional<LocalDate> last = heads.get(earlier.get(earlier.size() - 1)).date();
        Optional<LocalDate> next = heads.get(match.later().files().get(0)).date();
        return heads.get(earlier.get(0)).fields().get(match.earlier().field()).kind() == CellKind.NUMBER
                && !match.hasSameMainWords()
                && ((last.isEmpty() || next.isEmpty())
                        ? !changesInNumberedFiles(match)
                        : !next.get().isAfter(last.get()))
                && !fillsGaps(match);
    }

    /** Whether the months with one header are those that a series with the other lacks, and the values support the match. */
    private boolean fillsGaps(Match match) {
        Set<Optional<YearMonth>> earlier = months(match.earlier());
        Set<Optional<YearMonth>> later = months(match.later());
        return !earlier.contains(Optional.empty())
                && !later.contains(Optional.empty())
                && Collections.disjoint(earlier, later)
                && Stream.concat(names(match.earlier()).stream(), names(match.later()).stream())
                                .map(FileDates::withoutPeriods)
                                .distinct()
                                .count()
                        == 1
                && !nameOtherMeasures(match)
                && (match.reason() == Reason.NAME || changeWithOthers(match))
                && isOnlySupported(match);
    }

    private static boolean nameOtherMeasures(Match match) {
        return areOpposite(match)
                || AmountHeaders.isSideAmount(match.earlier().header())
                        != AmountHeaders.isSideAmount(match.later().header());
    }

    /** Another program has its own words for several columns. If only the amount has another, it may be another measure. */
    private boolean changeWithOthers(Match match) {
        Set<String> earlier = keys(match.earlier());
        return keys(match.later()).stream()
                        .filter(key -> !earlier.contains(key))
                        .count()
                > 1;
    }

    private Set<String> keys(Spelling header) {
        return heads.get(header.files().get(0)).fields().stream()
                .map(field -> HeaderKey.of(field.header()))
                .collect(Collectors.toSet());
    }

    private Set<Optional<YearMonth>> months(Spelling header) {
        return header.files().stream()
                .map(file -> heads.get(file).date().map(YearMonth::from))
                .collect(Collectors.toSet());
    }

    /** Such numbers may also be those of senders, so the headers must be similar, and each in several files. */
    private boolean changesInNumberedFiles(Match match) {
        List<String> earlier = names(match.earlier());
        List<String> later = names(match.later());
        return match.reason() == Reason.NAME
                && !nameOtherMeasures(match)
                && Math.min(earlier.size(), later.size()) > 1
                && Collections.max(earlier).compareTo(Collections.min(later)) < 0
                && Stream.concat(earlier.stream(), later.stream())
                                .map(name -> name.replaceAll("\\d", "0"))
                                .distinct()
                                .count()
                        == 1;
    }

    private List<String> names(Spelling header) {
        return header.files().stream()
                .map(file -> heads.get(file).name())
                .distinct()
                .toList();
    }

    /** The same words are proof as well, unless the values contradict them. */
    void reportUnproven(List<Match> joined, Question question, Questions questions) {
        List<Match> unproven = joined.stream()
                .filter(match -> hasAmounts(match) && verdict(match) != Verdict.SUPPORTED)
                .filter(match -> isContradicted(match) || !match.hasSameMainWords())
                .toList();
        if (!unproven.isEmpty()) {
            questions.unproven(
                    question,
                    heads.get(unproven.get(0).later().files().get(0)).name(),
                    Message.of("draft.renamed.unproven")
                            .with("count", unproven.size())
                            .with("pairs", pairs(unproven)));
        }
    }

    /** A long list is cut off, so amounts come first in it. */
    Message pairs(List<Match> matches) {
        return Phrases.some(
                matches.stream()
                        .sorted(Comparator.comparing(match -> matches.size() > MAX_PAIRS && !hasAmounts(match)))
                        .limit(MAX_PAIRS)
                        .map(this::pair)
                        .toList(),
                matches.size());
    }

    private Message pair(Match match) {
        List<String> both = List.of(match.earlier().header(), match.later().header());
        Message pair = Message.of("draft.renamed.pair")
                .with("earlier", Decisions.shownAmong(both.get(0), both))
                .with("later", Decisions.shownAmong(both.get(1), both));
        return isContradicted(match) ? Message.of("draft.renamed.contradicted").with("pair", pair) : pair;
    }
}
