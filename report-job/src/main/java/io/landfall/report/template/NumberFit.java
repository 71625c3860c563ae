package io.landfall.report.template;

import io.landfall.report.document.Cell;
import io.landfall.report.font.Typeface;
import java.awt.Font;
import java.awt.font.FontRenderContext;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import org.w3c.dom.Element;

/** Keeps the numbers, dates and times of a table on one line. A column that is too narrow for one takes width from those that have some to spare; if that is not enough, the letters become smaller. A table whose numbers fit stays as it is. */
final class NumberFit {
    /** Word's usual margins of a cell, and its borders. */
    private static final double MARGINS = 240;

    private static final int TWIPS_A_HALF_POINT = 10;
    private static final double MIN_SCALE = 0.6;

    /** Longer words, such as names of files, may break. */
    private static final int MAX_WORD_LENGTH = 14;

    private static final FontRenderContext EXACT = new FontRenderContext(null, true, true);

    private final Map<Element, Cell> cells;
    private final Font regular = Typeface.REGULAR.font(1);
    private final Font bold = Typeface.BOLD.font(1);
    private final int usualSize;

    /** Takes the typed values of paragraphs, and the size of runs that name none, in half points. */
    NumberFit(Map<Element, Cell> cells, int usualSize) {
        this.cells = cells;
        this.usualSize = usualSize;
    }

    void fit(Element table) {
        TableGrid grid = new TableGrid(table);
        double[] widths = grid.widths();
        double[] needs = new double[widths.length];
        boolean breaks = false;
        for (TableGrid.Place place : grid.places()) {
            if (place.columns() == 1 && place.first() < widths.length) {
                double room = widths[place.first()] - MARGINS;
                for (Element paragraph : Word.children(place.cell(), "p")) {
                    boolean isNumber = cells.containsKey(paragraph) && !(cells.get(paragraph) instanceof Cell.Text);
                    double need = widestWord(paragraph, isNumber);
                    breaks |= isNumber && need > room;
                    needs[place.first()] = Math.max(needs[place.first()], isNumber ? need : Math.min(need, room));
                }
            }
        }
        if (breaks && Arrays.stream(widths).allMatch(width -> width > 0)) {
            double scale = (Arrays.stream(widths).sum() - widths.length * MARGINS)
                    / Arrays.stream(needs).sum();
            if (scale < 1) {
                Word.below(table, "r").forEach(run -> shrink(run, Math.max(MIN_SCALE, scale)));
            }
            grid.resize(shared(
                    widths,
                    Arrays.stream(needs)
                            .map(need -> need * Math.min(1, scale) + MARGINS)
                            .toArray()));
        }
    }

    /** Each column gets what it needs, and the same part of what it had beyond that. */
    private static double[] shared(double[] widths, double[] needs) {
        double[] spare = IntStream.range(0, widths.length)
                .mapToDouble(i -> Math.max(0, widths[i] - needs[i]))
                .toArray();
        double part = (Arrays.stream(widths).sum() - Arrays.stream(needs).sum())
                / Math.max(1, Arrays.stream(spare).sum());
        return IntStream.range(0, widths.length)
                .mapToDouble(i -> needs[i] + spare[i] * part)
                .toArray();
    }

    private double widestWord(Element paragraph, boolean isNumber) {
        double widest = 0;
        for (Element run : Word.children(paragraph, "r")) {
            Font font = TableGrid.property(run, "rPr", "b").isPresent() ? bold : regular;
            double twips = size(run) * (double) TWIPS_A_HALF_POINT;
            for (String word : run.getTextContent().split(" ", -1)) {
                String whole = isNumber ? word : word.substring(0, Math.min(word.length(), MAX_WORD_LENGTH));
                widest = Math.max(widest, font.getStringBounds(whole, EXACT).getWidth() * twips);
            }
        }
        return widest;
    }

    private int size(Element run) {
        return TableGrid.number(run, "rPr", "sz", usualSize);
    }

    private void shrink(Element run, double scale) {
        String smaller = Integer.toString((int) (size(run) * scale));
        Word.attribute(WordProperties.put(run, "sz"), "val", smaller);
    }
}
