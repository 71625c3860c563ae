package io.landfall.contract.internal.figure;

import java.util.List;

/** Calculates figures of one dataset, for some days and files. */
public interface FigureSource {

    /** Reads each dataset once, for all figures and for any choice among these groups of {@link FigureTable}. */
    FigureTable read(List<Figure> figures, List<String> groups);
}
