package io.landfall.engine.layout.secondlook;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.secondlook.Figures.Line;
import io.landfall.format.source.UnreadableFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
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

    static GroupLines settle(List<Line> lines, Frame frame, Doubts doubts) throws UnreadableFileException {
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
            return doubts.asks() ? all : NONE;
        }
        Message marked = Message.of("look.groups").with("lines", Doubts.named(heads));
        return switch (hierarchy.verdict()) {
            case SUMS, HEADINGS -> doubts.asks() || doubts.leavesOut("groups", frame, marked) ? all : NONE;
            case OTHER_FIGURES -> doubts.leavesOut("groups", frame, marked) ? all : NONE;
            case HIGHLIGHTED -> doubts.confirms(aboutHighlighted(frame, marked)) ? all : NONE;
            case WRONG_SUMS -> doubts.confirms(aboutWrongSums(hierarchy)) ? all : NONE;
            case PARTS -> withoutParts(hierarchy, frame, doubts);
            case ROWS -> NONE;
        };
    }

    /** Recommends keeping the lines. */
    private static Question aboutHighlighted(Frame frame, Message text) {
        List<Choice> choices = new ArrayList<>(Doubts.choices());
        Collections.swap(choices, 0, 1);
        return new Question(Question.Kind.SECOND_TABLE, "highlighted", frame.scope(), text, choices);
    }

    /** As with any total that disagrees, the answer holds only for this file. */
    private static Question aboutWrongSums(Hierarchy hierarchy) {
        List<Line> heads = hierarchy.unequal().stream().map(Group::head).toList();
        return new Question(
                Question.Kind.TOTAL,
                String.valueOf(heads.get(0).number()),
                Decisions.scope(heads.stream()
                        .map(head -> head.label() + Arrays.toString(head.values()))
                        .toList()),
                Message.of("look.wrong-sums").with("lines", Doubts.named(heads)),
                Doubts.choices());
    }

    private static GroupLines withoutParts(Hierarchy hierarchy, Frame frame, Doubts doubts)
            throws UnreadableFileException {
        List<Line> parts = hierarchy.unequal().stream()
                .flatMap(group -> group.inside().stream())
                .distinct()
                .toList();
        if (!doubts.leavesOut("parts", frame, Message.of("look.parts").with("lines", Doubts.named(parts)))) {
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
