package io.landfall.engine.layout.secondlook;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.secondlook.Figures.Line;
import io.landfall.engine.question.Advice;
import io.landfall.engine.question.LineQuestions;
import io.landfall.engine.question.LineQuestions.Lines;
import io.landfall.format.source.UnreadableFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What becomes of a {@link Hierarchy}. Groups whose sums agree are left out without a question.
 *
 * @param groups those whose heads are no rows
 * @param parts lines whose amounts are included in the row above them
 */
record GroupLines(List<Group> groups, List<Line> parts) {

    private static final GroupLines NONE = new GroupLines(List.of(), List.of());

    static GroupLines settle(List<Line> lines, Frame frame, Decisions decisions) throws UnreadableFileException {
        Optional<Hierarchy> found = Hierarchy.of(lines);
        if (found.isEmpty()) {
            return NONE;
        }
        Hierarchy hierarchy = found.get();
        GroupLines all = new GroupLines(hierarchy.groups(), List.of());
        List<Line> heads = hierarchy.groups().stream()
                .map(Group::head)
                .filter(head -> !head.isGroup())
                .toList();
        if (heads.isEmpty()) {
            return decisions.policy().asksAboutContent() ? all : NONE;
        }
        Message marked = Figures.named(heads);
        Question asked = LineQuestions.leaveOut(Lines.GROUPS, frame.scope(), marked, Advice.LEAVE_OUT);
        return switch (hierarchy.verdict()) {
            case SUMS, HEADINGS -> decisions.policy().asksAboutContent() || decisions.confirms(asked) ? all : NONE;
            case OTHER_FIGURES -> decisions.confirms(asked) ? all : NONE;
            case HIGHLIGHTED ->
                decisions.confirms(LineQuestions.leaveOut(Lines.HIGHLIGHTED, frame.scope(), marked, Advice.KEEP))
                        ? all
                        : NONE;
            case WRONG_SUMS -> decisions.confirms(aboutWrongSums(hierarchy)) ? all : NONE;
            case PARTS -> withoutParts(hierarchy, frame, decisions);
            case ROWS -> NONE;
        };
    }

    private static Question aboutWrongSums(Hierarchy hierarchy) {
        List<Line> heads = hierarchy.unequal().stream().map(Group::head).toList();
        return LineQuestions.wrongSums(
                heads.get(0).number(),
                heads.stream()
                        .map(head -> head.label() + Arrays.toString(head.values()))
                        .toList(),
                Figures.named(heads),
                Advice.LEAVE_OUT);
    }

    private static GroupLines withoutParts(Hierarchy hierarchy, Frame frame, Decisions decisions)
            throws UnreadableFileException {
        List<Line> parts = hierarchy.unequal().stream()
                .flatMap(group -> group.inside().stream())
                .distinct()
                .toList();
        if (!decisions.confirms(
                LineQuestions.leaveOut(Lines.PARTS, frame.scope(), Figures.named(parts), Advice.LEAVE_OUT))) {
            return NONE;
        }
        Set<Long> others = Stream.concat(
                        parts.stream(), hierarchy.unequal().stream().map(Group::head))
                .map(Line::number)
                .collect(Collectors.toSet());
        return new GroupLines(
                hierarchy.groups().stream()
                        .filter(group -> !others.contains(group.head().number()))
                        .toList(),
                parts);
    }
}
