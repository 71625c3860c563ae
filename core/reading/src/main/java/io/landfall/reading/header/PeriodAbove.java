package io.landfall.reading.header;

import io.landfall.contract.message.Message;
import io.landfall.format.record.Row;
import io.landfall.format.value.Periods;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.Frame;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** One period that is merged above some columns of a header. It belongs to the file, and not to the names of these columns. */
public final class PeriodAbove {
    private PeriodAbove() {}

    /** The period, given the joined names and the {@linkplain Frame#ownNames lowest ones}; empty if there are none or several. */
    public static Optional<String> of(List<String> names, List<String> own) {
        List<String> periods = IntStream.range(0, Math.min(names.size(), own.size()))
                .filter(field -> !own.get(field).isEmpty() && names.get(field).endsWith(" " + own.get(field)))
                .filter(field -> own.get(field).matches("\\p{L}.*") && !Periods.isPeriod(own.get(field)))
                .mapToObj(field -> names.get(field)
                        .substring(0, names.get(field).length() - own.get(field).length() - 1))
                .filter(group -> Periods.isPeriod(group) && !group.matches("\\d\\d?|[IV]+"))
                .distinct()
                .toList();
        return periods.size() == 1 ? Optional.of(periods.get(0)) : Optional.empty();
    }

    /** The period of a header whose names may have lost it already. */
    public static Optional<String> of(Frame frame) {
        if (frame.header().size() < 2) {
            return Optional.empty();
        }
        Frame written = Frame.of(frame.header(), 0, frame.header().size());
        return of(written.names(), written.ownNames());
    }

    /** The rows of the title; without any, the period is the title. */
    public static List<Row> titles(Frame frame) {
        return frame.titles().isEmpty()
                ? of(frame).map(period -> new Row(frame.firstLine(), List.of(period))).stream()
                        .toList()
                : frame.titles();
    }

    /** Notes the period, unless the names of the columns have it. */
    public static void note(Frame frame, Decisions decisions) {
        of(frame)
                .filter(period -> frame.names().stream().noneMatch(name -> name.startsWith(period)))
                .ifPresent(period ->
                        decisions.note(Message.of("title.above-columns").with("period", Decisions.shown(period))));
    }
}
