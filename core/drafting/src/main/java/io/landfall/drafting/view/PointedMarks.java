package io.landfall.drafting.view;

import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The marks of a folder that is drafted anew after each change. */
public final class PointedMarks {
    private PointedMarks() {}

    /**
     * All marks after some pointings at a file.
     *
     * @throws InvalidEditException if a pointing has no effect
     */
    public static List<Mark> of(Original file, List<Mark> saved, List<Pointing> pointings) throws IOException {
        try (Container container = Container.open(file, ContentLimits.DEFAULT)) {
            Marking marking = new Marking(Page.of(container, Map.of()), Optional.empty(), saved);
            List<Message> problems = marking.apply(pointings);
            if (!problems.isEmpty()) {
                throw new InvalidEditException(problems.get(0));
            }
            return marking.marks();
        }
    }
}
