package io.landfall.contract.internal.summary;

import io.landfall.contract.internal.closing.Harmless;
import io.landfall.contract.internal.formula.NamedFigure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code landfall.overview} declares beside plain sums.
 *
 * @param first the numbers of which each sender's first time counts
 * @param last the numbers of which each sender's last time counts
 * @param yearToDate those of {@code last} that begin again in each calendar year
 * @param averaged the numbers of a form that take the mean over periods
 * @param means for each number that is averaged, the column that weights it
 * @param per for each number that declares them, the columns across which it is never added
 * @param form the lines across which no number is added
 * @param figures those of {@code landfall.figures}
 */
public record Summaries(
        @Harmless List<String> first,
        @Harmless List<String> last,
        List<String> yearToDate,
        @Harmless List<String> averaged,
        @Harmless Map<String, String> means,
        @Harmless Map<String, List<String>> per,
        Optional<FixedForm> form,
        @Harmless List<NamedFigure> figures) {

    public static final Summaries NONE =
            new Summaries(List.of(), List.of(), List.of(), List.of(), Map.of(), Map.of(), Optional.empty(), List.of());

    public Summaries {
        first = List.copyOf(first);
        last = List.copyOf(last);
        yearToDate = List.copyOf(yearToDate);
        averaged = List.copyOf(averaged);
        means = Map.copyOf(means);
        per = Map.copyOf(per);
        figures = List.copyOf(figures);
    }
}
