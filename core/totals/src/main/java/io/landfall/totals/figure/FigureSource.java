package io.landfall.totals.figure;

import io.landfall.contract.form.saved.ReportPlan;
import java.util.List;
import java.util.Optional;

/** Calculates figures of one dataset, for some days and files. */
public interface FigureSource {

    /** Reads each dataset once, for all figures and for any choice among these groups of {@link FigureTable}. */
    default FigureTable read(List<Figure> figures, List<String> groups) {
        return read(figures, groups, Optional.empty());
    }

    /** The same for a table that gets this filter by {@link FigureTable#where}. Until then, only its totals and units are right. */
    FigureTable read(List<Figure> figures, List<String> groups, Optional<ReportPlan.Filter> filter);
}
