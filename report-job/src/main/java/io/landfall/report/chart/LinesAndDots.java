package io.landfall.report.chart;

import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.data.xy.XYDataset;

/** Draws lines, and a dot for each point that no line reaches. */
final class LinesAndDots extends XYLineAndShapeRenderer {
    private static final long serialVersionUID = 1;

    LinesAndDots() {
        super(true, false);
    }

    @Override
    public boolean getItemShapeVisible(int series, int item) {
        XYDataset points = getPlot().getDataset(getPlot().getIndexOf(this));
        return (item == 0 || Double.isNaN(points.getYValue(series, item - 1)))
                && (item + 1 >= points.getItemCount(series) || Double.isNaN(points.getYValue(series, item + 1)));
    }
}
