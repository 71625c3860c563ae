package io.landfall.drafting.draft;

import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.message.Message;
import io.landfall.reading.decision.Decisions;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Combines a proposal's edits with a draft that its marks have changed. */
public final class MarkedDraft {
    private MarkedDraft() {}

    /**
     * The marks that some edits leave.
     *
     * @throws InvalidEditException if they are none
     */
    public static List<Mark> marks(List<Edit> edits) {
        return edits.stream()
                .filter(edit -> edit.set() == Attribute.MARKS)
                .reduce((earlier, later) -> later)
                .map(MarkedDraft::setBy)
                .orElse(List.of());
    }

    private static List<Mark> setBy(Edit edit) {
        InvalidEditException wrong = new InvalidEditException(Message.of("edit.wrong-value")
                .with("attribute", edit.set().word())
                .with("value", Decisions.shown(edit.to().toString())));
        try {
            List<Mark> marks = Mark.listOf(edit.to());
            if (marks.stream().allMatch(Mark::hasContent)) {
                return marks;
            }
        } catch (UncheckedIOException e) {
            wrong.initCause(e);
        }
        throw wrong;
    }

    /** Applies edits in steps. Those from before the last change of marks are passed over if their columns are gone. */
    public static void apply(List<List<Edit>> steps, ContractEditor editor) {
        for (int at = 0; at < steps.size(); at++) {
            List<Edit> step = steps.get(at);
            boolean isOlder =
                    steps.stream().skip(at + 1L).flatMap(List::stream).anyMatch(edit -> edit.set() == Attribute.MARKS);
            Predicate<String> exists = column -> editor.findColumn(column).isPresent()
                    || step.stream()
                            .anyMatch(edit -> edit.set() == Attribute.HEADER
                                    && edit.column().equals(column));
            Edits.apply(
                    step.stream()
                            .filter(edit -> !isOlder
                                    || (edit.set() != Attribute.MARKS
                                            && columns(edit).stream().allMatch(exists)))
                            .toList(),
                    editor);
        }
    }

    private static List<String> columns(Edit edit) {
        if (Set.of(
                        Attribute.KEY,
                        Attribute.DELIVERY,
                        Attribute.SUMS,
                        Attribute.FIRST,
                        Attribute.LAST,
                        Attribute.AVERAGED,
                        Attribute.MONTH,
                        Attribute.CATEGORY,
                        Attribute.CHANNELS)
                .contains(edit.set())) {
            return edit.texts();
        }
        if (edit.set() == Attribute.RECORDING) {
            return edit.to().findValuesAsText("time");
        }
        return edit.column().isEmpty() ? edit.to().findValuesAsText("column") : List.of(edit.column());
    }
}
