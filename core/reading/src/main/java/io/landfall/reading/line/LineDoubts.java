package io.landfall.reading.line;

import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.reading.Question;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.question.LineQuestions.Lines;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.sum.Sum;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which lines are left out without a question, and asks about those that are nearly as likely to be rows. One question covers
 * all lines of a topic, such as sums, and its answer holds for later files. Where the contract does not ask, they stay rows, with a warning.
 */
final class LineDoubts {
    /** The {@link Line#margin} from which a line is clearly no row. One without figures needs less, since it changes no total. */
    private static final double CLEAR = 2;

    private static final double CLEAR_WITHOUT_FIGURES = 0.6;

    /** The evidence of a sum that agrees by chance less than once in a thousand tables. */
    private static final double BEYOND_CHANCE = 3;

    /** The margin of a row up to which its signs raise a doubt. */
    private static final double CLEAR_ROW = -0.7;

    private static final int MAX_SECOND_HEADERS = 200;

    private final Body body;
    private final Decisions decisions;

    /** Whether most rows are parts of sums. In a table of other figures, a line may be of interest although it is a sum. */
    private boolean areGrouped;

    private boolean hasOutline;
    private boolean hasNamedSums;

    LineDoubts(Body body, Decisions decisions) {
        this.body = body;
        this.decisions = decisions;
    }

    static boolean isDoubtful(Line line) {
        if (line.isFixed || line.has(Sign.NO_VALUES)) {
            return !line.isFixed && !line.isRow() && line.margin < CLEAR_WITHOUT_FIGURES;
        }
        return line.margin > CLEAR_ROW && line.margin < CLEAR;
    }

    /** Whether the signs that a row has so far raise a question. */
    static boolean isAskedAbout(Line row) {
        return !row.isLabelled() && isDoubtful(row) && topicOfRow(row) != null;
    }

    /** Other names above further figures may begin another table. One answer holds for the file. */
    void settleSecondTable() throws IOException {
        List<Line> lines = body.lines;
        int first = IntStream.range(0, lines.size())
                .filter(at -> lines.get(at).has(Sign.VALUES))
                .findFirst()
                .orElse(lines.size());
        List<Line> candidates = new ArrayList<>();
        for (int at = first + 1; at < lines.size() - 1 && candidates.size() < 2 * MAX_SECOND_HEADERS; at++) {
            Line line = lines.get(at);
            if (line.has(Sign.NO_VALUES)
                    && !line.isFixed
                    && !line.hasAny(Sign.LONE, Sign.NOTE_MARK, Sign.MARKS, Sign.NO_NAME, Sign.CAPTIONS, Sign.STAND_IN)
                    && isApart(startOfBlock(line))) {
                candidates.addAll(List.of(line, lines.get(at + 1)));
            }
        }
        body.fetch(candidates);
        for (int at = 0; at < candidates.size(); at += 2) {
            Row names = body.row(candidates.get(at));
            if (isHeaderOf(names, body.row(candidates.get(at + 1)))) {
                Question question =
                        LineQuestions.secondTable(names.line(), names.texts(), Body.keys(names), Advice.LEAVE_OUT);
                if (decisions.decide(question, Decisions.KEEP).equals(Decisions.LEAVE_OUT)) {
                    lines.subList(startOfBlock(candidates.get(at)).index, lines.size()).stream()
                            .filter(line -> !line.isFixed)
                            .forEach(line -> line.fix(Role.NOTE));
                }
                return;
            }
        }
    }

    private Line startOfBlock(Line line) {
        int at = line.index;
        while (at > 0
                && line.index - at < Body.LAST_ROWS
                && body.lines.get(at - 1).has(Sign.NO_VALUES)) {
            at--;
        }
        return body.lines.get(at);
    }

    private boolean isApart(Line line) {
        return line.has(Sign.AFTER_GAP)
                || (line.index > 0
                        && body.lines.get(line.index - 1).hasAny(Sign.TOTAL_WORD, Sign.SUM_FORMULA, Sign.AFTER_GAP));
    }

    private static boolean isHeaderOf(Row names, Row next) {
        long named = IntStream.range(0, next.size())
                .filter(field -> CellKind.of(next, field).isTyped() && CellKind.of(names, field) == CellKind.TEXT)
                .count();
        long unnamed = IntStream.range(0, next.size())
                .filter(field -> CellKind.of(next, field).isTyped() && names.isBlank(field))
                .count();
        return named > 0 && named >= unnamed && 3 * Set.copyOf(names.texts()).size() > 2 * names.filled();
    }

    /** Asks about lines such as "of which". Returns whether they were left out, so that the others must be read again. */
    boolean leaveOutParts() throws IOException {
        Parts parts = Parts.in(body);
        if (parts.lines().isEmpty()
                || StatedSums.hasTrueTotal(body)
                || !decisions.confirms(
                        question(parts.areRates() ? Lines.RATES : Lines.PARTS, parts.lines(), !parts.areRates()))) {
            return false;
        }
        parts.lines().forEach(line -> line.fix(Role.NOTE));
        return true;
    }

    /** Settles all other lines. Returns the amounts that still count several times. */
    List<Breakdown> settle(List<Sum> sums, List<WiderLines.Total> wider) throws IOException {
        List<Breakdown> breakdowns = new ArrayList<>(Breakdown.in(body, sums));
        boolean isFlatOutline = isFlatOutline(sums);
        hasOutline = body.lines.stream().anyMatch(line -> line.has(Sign.OUTLINED) && line.margin >= CLEAR);
        hasNamedSums = decisions.readsStructure()
                && body.lines.stream()
                        .anyMatch(line -> line.has(Sign.TOTAL_AMONG_WORDS) && line.isProven && !line.isRow());
        areGrouped =
                3 * sums.stream().mapToLong(sum -> sum.parts().cardinality()).sum()
                        > 2L * body.where(body::hasAmount).size();
        Map<Lines, List<Line>> topics = new EnumMap<>(Lines.class);
        for (Line line : body.lines) {
            topic(line)
                    .filter(topic -> !isFlatOutline || line.role != Role.SUM)
                    .ifPresent(topic -> topics.computeIfAbsent(topic, any -> new ArrayList<>())
                            .add(line));
        }
        for (Breakdown whole :
                breakdowns.stream().filter(Breakdown::isWholeTable).toList()) {
            topics.computeIfAbsent(Lines.SUMS, any -> new ArrayList<>()).addAll(whole.shorter());
            breakdowns.remove(whole);
        }
        for (Map.Entry<Lines, List<Line>> topic : topics.entrySet()) {
            topic.getValue().sort(Comparator.comparingInt(line -> line.index));
            if (topic.getKey() == Lines.UNPROVEN
                    && sums.stream().allMatch(sum -> body.lines.get(sum.line()).isRow())) {
                // The sums that such a line would include have turned out to be rows.
                topic.getValue().forEach(line -> line.role = Role.ROW);
            } else {
                settle(topic.getKey(), topic.getValue());
            }
        }
        wider.stream()
                .filter(total -> total.bound().overlapsIn(total.line().index))
                .forEach(total -> breakdowns.add(
                        Breakdown.of(body, total.line(), total.bound().sums())));
        breakdowns.removeIf(breakdown -> breakdown.total().isRow());
        List<Line> shorter = breakdowns.stream()
                .flatMap(each -> each.shorter().stream())
                .distinct()
                .toList();
        if (!shorter.isEmpty() && decisions.confirms(question(Lines.LISTS, shorter, false))) {
            shorter.forEach(line -> line.fix(Role.NOTE));
            breakdowns.forEach(each -> each.total().fix(Role.NOTE));
            return List.of();
        }
        return Collections.unmodifiableList(breakdowns);
    }

    /**
     * A large row without a group has the same numbers as a total of more than the table lists, so an answer holds only for these labels.
     * That row is the likelier one, except beside a ranking.
     */
    private Question aboutWiderTotals(List<Line> lines) throws IOException {
        String scope = Decisions.scope(
                Stream.concat(Stream.of(body.frame.scope()), lines.stream().flatMap(body::words))
                        .toList());
        // With "keep" first, a draft sees these lines.
        Question question = LineQuestions.leaveOut(Lines.UNPROVEN, scope, body.named(lines), Advice.KEEP);
        return lines.get(0).has(Sign.BESIDE_RANKING) ? question.withoutRecommendation() : question;
    }

    /** Releases 1.1 and 1.2 left out such groups of a sheet under every contract. */
    private boolean isFlatOutline(List<Sum> sums) {
        List<Sum> heads = sums.stream()
                .filter(sum -> sum.isHead() && !body.lines.get(sum.line()).isLabelled())
                .toList();
        long covered =
                heads.stream().mapToLong(sum -> 1L + sum.parts().cardinality()).sum();
        return !decisions.readsStructure()
                && heads.size() > 1
                && body.row(body.lines.get(0)).isOfSheet()
                && covered
                        == body.where(line -> body.hasAmount(line) && (line.isRow() || !line.isLabelled()))
                                .size();
    }

    private void settle(Lines topic, List<Line> lines) throws IOException {
        boolean areRows = topic == Lines.NAMES || topic == Lines.HIGHLIGHTED || topic == Lines.WHOLE;
        Question question = topic == Lines.UNPROVEN ? aboutWiderTotals(lines) : question(topic, lines, !areRows);
        if (topic == Lines.SUMS && MissingNames.mayBeRows(body, lines)) {
            question = question.withoutRecommendation();
        }
        boolean isClear = decisions.readsStructure()
                && lines.stream().noneMatch(line -> line.isRow() || !isClear(line))
                && (topic != Lines.SUMS || areGrouped);
        Optional<String> given = decisions.given(question);
        if (given.isEmpty() && topic == Lines.GROUPS) {
            // Release 1.2 saw no groups in a text, nor above a bold total, and asked about their sums.
            given = decisions.given(question(Lines.SUMS, lines, true));
        }
        boolean leavesOut = given.map(answer -> !answer.equals(Decisions.KEEP)).orElse(isClear)
                || (given.isEmpty() && decisions.confirms(question));
        for (Line line : lines) {

            if (!leavesOut || line.isRow() || line.has(Sign.WIDER)) {
                line.fix(leavesOut ? Role.NOTE : Role.ROW);
            } else {
                line.isFixed = given.isPresent() || !isClear;
            }
        }
    }

    /** Figures are left out unasked only if they are proven. A group among proven ones is asked about if its sum is wrong. */
    private boolean isClear(Line line) {
        boolean isChecked = line.has(Sign.LIKE_SUMS) && line.hasAny(Sign.BOLD, Sign.PARENT) && hasOutline;
        return (isChecked && !line.has(Sign.WIDER))
                || (!isDoubtful(line) && (line.isProven || line.hasAny(Sign.NO_VALUES, Sign.TAX, Sign.BALANCE)));
    }

    private Question question(Lines topic, List<Line> lines, boolean recommendsLeavingOut) throws IOException {
        return LineQuestions.leaveOut(
                topic, body.frame.scope(), body.named(lines), recommendsLeavingOut ? Advice.LEAVE_OUT : Advice.KEEP);
    }

    /** Empty for a clear row, and for a line whose own cells say what it is. Totals with a label are asked about when they are checked. */
    private Optional<Lines> topic(Line line) {
        if (line.isFixed) {
            return Optional.empty();
        }
        if (line.has(Sign.WIDER) && line.margin > CLEAR_ROW) {
            return Optional.ofNullable(topicOfLabelled(line)).or(() -> Optional.of(Lines.UNPROVEN));
        }
        return Optional.ofNullable(
                switch (line.role) {
                    case ROW -> line.isLabelled() ? topicOfLabelled(line) : isDoubtful(line) ? topicOfRow(line) : null;
                    case SUM -> topicOfSum(line);
                    case HEADING -> isDoubtful(line) || mayBeRow(line) ? Lines.HEADINGS : null;
                    case NOTE -> topicOfNote(line);
                });
    }

    /** Where one "… total" is a proven sum, another one may be the sum of rows that lie apart. */
    private @Nullable Lines topicOfLabelled(Line line) {
        boolean isName = line.hasAny(Sign.USUAL_NAME, Sign.OWN_NAMES) || !line.has(Sign.TOTAL_AMONG_WORDS);
        return hasNamedSums && !isName && body.hasAmount(line) ? Lines.NAMES : null;
    }

    private static @Nullable Lines topicOfRow(Line line) {
        if (line.hasAny(Sign.STATISTIC_WORD, Sign.APART_AT_END, Sign.BELOW_TOTAL, Sign.NO_NAME)) {
            return Lines.NAMES;
        }
        if (line.hasAny(Sign.BOLD, Sign.PARENT)) {
            return Lines.HIGHLIGHTED;
        }
        return line.has(Sign.ABOVE_ORDER) ? Lines.WHOLE : null;
    }

    private @Nullable Lines topicOfSum(Line line) {
        if (line.has(Sign.INTERLEAVED)) {
            return Lines.SUMS;
        }
        if (line.isLabelled()) {
            return line.has(Sign.OWN_NAMES) && decisions.keepsDeclared() ? Lines.SUMS : null;
        }
        boolean isPlain = line.hasAny(Sign.NO_NAME, Sign.SPARSE) || (line.isExact && line.evidence > BEYOND_CHANCE);
        boolean isSure = line.isProven && line.margin > (isPlain ? 1 : CLEAR);
        if (line.has(Sign.LACKS_NAMES)
                && (isSure || line.has(Sign.DERIVED))
                && (line.has(Sign.STATISTIC_WORD) || !decisions.raises(DoubtKind.UNLABELLED_SUM))) {
            return null;
        }
        if (line.has(Sign.STATISTIC_WORD) || line.hasAny(Sign.BESIDE_STATISTIC, Sign.BELOW_STATISTIC, Sign.SHARE)) {
            return Lines.BLOCK;
        }
        if (line.hasAny(Sign.BOLD, Sign.PARENT, Sign.OUTLINED)) {
            return Lines.GROUPS;
        }
        return line.isProven || line.has(Sign.ABOVE_ORDER) || !line.hasAny(Sign.AT_END, Sign.APART_AT_END)
                ? Lines.SUMS
                : Lines.BLOCK;
    }

    /** Whether a heading has nothing but its single text to show for it. */
    private static boolean mayBeRow(Line line) {
        return !line.hasAny(
                Sign.AT_START,
                Sign.AFTER_GAP,
                Sign.AFTER_SUM,
                Sign.ABOVE_HEADER,
                Sign.BANNER,
                Sign.CAPTIONS,
                Sign.SHORT,
                Sign.WORDS,
                Sign.LIKE_HEADINGS);
    }

    private @Nullable Lines topicOfNote(Line line) {
        if (line.has(Sign.ZEROS)) {
            return Lines.BLANK;
        }
        // Releases 1.1 and 1.2 left out the tax below a total, and figures in a marked note, under every contract.
        boolean isKnown = !decisions.readsStructure()
                && (line.has(Sign.NOTE_MARK)
                        || (line.has(Sign.BELOW_SUM) && !line.hasAny(Sign.NAMED, Sign.BELOW_TABLE)));
        boolean isExplained = isKnown || line.hasAny(Sign.NO_VALUES, Sign.NO_NUMBERS, Sign.COMMENT);
        return isExplained ? null : Lines.BLOCK;
    }
}
