package io.landfall.contract.internal.sheet;

import java.util.List;

/**
 * The lines of one item of a statement, with all their cells. All texts are external input.
 *
 * @param omitted how many further lines the item has
 */
public record ListedLines(List<Part> parts, long omitted) {
    /**
     * Those of one text or sheet.
     *
     * @param sheet a {@link SheetView.Tab#name()}
     * @param header for each column of the widest line its header, or an empty text
     */
    public record Part(String sheet, List<String> header, List<SheetView.Line> lines) {}
}
