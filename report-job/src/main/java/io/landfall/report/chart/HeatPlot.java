package io.landfall.report.chart;

import io.landfall.report.document.HeatChart;
import java.awt.Color;
import java.awt.Paint;
import org.jfree.chart.axis.SymbolAxis;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.PaintScale;
import org.jfree.chart.renderer.xy.XYBlockRenderer;
import org.jfree.data.xy.DefaultXYZDataset;

/** Draws fields of cells. */
final class HeatPlot {
    private static final Color LOWEST = new Color(0xEEF3F8);
    private static final Color HIGHEST = new Color(0x14508C);

    /** Part of the picture that the cells take. */
    private static final double SHARE = 0.6;

    private static final int SHORTEST = 8;

    private HeatPlot() {}

    /** Colours from light to dark. */
    record Shades(double lowest, double highest) implements PaintScale {
        @Override
        public double getLowerBound() {
            return lowest;
        }

        @Override
        public double getUpperBound() {
            return highest;
        }

        @Override
        public Paint getPaint(double value) {
            double share = highest > lowest ? (value - lowest) / (highest - lowest) : 0;
            return new Color(
                    mixed(LOWEST.getRed(), HIGHEST.getRed(), share),
                    mixed(LOWEST.getGreen(), HIGHEST.getGreen(), share),
                    mixed(LOWEST.getBlue(), HIGHEST.getBlue(), share));
        }

        private static int mixed(int from, int to, double share) {
            return (int) Math.round(from + (to - from) * Math.min(1, Math.max(0, share)));
        }
    }

    /** The colours of a chart; a single value has one of them too. */
    static Shades shades(HeatChart chart) {
        double lowest = Math.min(0, chart.lowest());
        return new Shades(lowest, Math.max(chart.highest(), lowest + 1));
    }

    /**
     * Draws the cells.
     *
     * @param width of the whole picture in points; names that would not fit are shortened
     */
    static XYPlot of(HeatChart chart, double width) {
        boolean upwards = chart.lettersUpwards() > 0;
        int letters = upwards
                ? chart.lettersUpwards()
                : (int) Math.max(SHORTEST, width * SHARE / chart.columns().size() / ChartRenderer.POINTS_A_LETTER);
        String[] names =
                chart.columns().stream().map(name -> shortened(name, letters)).toArray(String[]::new);
        DefaultXYZDataset cells = new DefaultXYZDataset();
        cells.addSeries("", new double[][] {
            chart.cells().stream().mapToDouble(HeatChart.Cell::column).toArray(),
            chart.cells().stream().mapToDouble(HeatChart.Cell::row).toArray(),
            chart.cells().stream().mapToDouble(HeatChart.Cell::value).toArray()
        });
        XYBlockRenderer renderer = new XYBlockRenderer();
        renderer.setPaintScale(shades(chart));
        SymbolAxis columns = axis(chart.xTitle(), names);
        SymbolAxis rows = axis(chart.yTitle(), chart.rows().toArray(String[]::new));
        columns.setVerticalTickLabels(upwards);
        rows.setInverted(true);
        XYPlot plot = new XYPlot(cells, columns, rows, renderer);
        plot.setBackgroundPaint(Color.WHITE);
        plot.setDomainGridlinesVisible(false);
        plot.setRangeGridlinesVisible(false);
        return plot;
    }

    /** Files of a dataset often differ at the end of their names. */
    private static String shortened(String name, int letters) {
        return name.length() <= letters
                ? name
                : name.substring(0, letters / 3) + "…" + name.substring(name.length() - (letters - letters / 3 - 1));
    }

    private static SymbolAxis axis(String title, String... names) {
        SymbolAxis axis = new SymbolAxis(title, names);
        ChartRenderer.look(axis);
        axis.setGridBandsVisible(false);
        axis.setRange(-0.5, names.length - 0.5);
        return axis;
    }
}
