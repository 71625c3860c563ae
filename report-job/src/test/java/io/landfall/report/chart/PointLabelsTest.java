package io.landfall.report.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.report.document.TimeChart.Point;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.junit.jupiter.api.Test;

class PointLabelsTest {
    private static final int SIZE = 300;

    @Test
    void theNameOfALimitDoesNotHideAPeakJustAboveIt() {
        PointLabels labels = new PointLabels();
        labels.add("49.6", new Point(270, 160), 0, true, Color.BLACK);
        labels.add("at most 45, in the phase of landing", new Point(280, 151), 0, true, Color.RED);
        XYPlot plot = new XYPlot(null, axis(), axis(), null);
        BufferedImage image = new BufferedImage(SIZE, SIZE, BufferedImage.TYPE_INT_ARGB);

        labels.draw(
                image.createGraphics(),
                plot,
                new Rectangle2D.Double(0, 0, SIZE, SIZE),
                plot.getDomainAxis(),
                plot.getRangeAxis(),
                0,
                new PlotRenderingInfo(null));

        assertThat(image.getRGB(269, SIZE - 161, 2, 2, null, 0, 2)).containsOnly(0);
        assertThat(image.getRGB(0, 0, SIZE, SIZE, null, 0, SIZE)).contains(Color.RED.getRGB());
    }

    /** One unit is one pixel. */
    private static NumberAxis axis() {
        NumberAxis axis = new NumberAxis();
        axis.setRange(0, SIZE);
        return axis;
    }
}
