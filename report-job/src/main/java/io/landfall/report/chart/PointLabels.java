package io.landfall.report.chart;

import io.landfall.report.document.TimeChart.Point;
import io.landfall.report.font.Typeface;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.annotations.AbstractXYAnnotation;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;

/** The texts at the extremes and limits of a panel. Each takes the first place beside its point that is within the panel and hides no other text or point. */
final class PointLabels extends AbstractXYAnnotation {
    private static final long serialVersionUID = 1;
    private static final double HEIGHT = 8.5;
    private static final double GAP = 2;
    private static final double DOT_RADIUS = 1.5;
    private static final Color BACKGROUND = new Color(255, 255, 255, 190);

    private final transient List<Label> labels = new ArrayList<>();

    private record Label(String text, Point point, int axis, boolean isAbove, Color color) {}

    void add(String text, Point point, int axis, boolean isAbove, Color color) {
        labels.add(new Label(text, point, axis, isAbove, color));
    }

    @Override
    public void draw(
            Graphics2D surface,
            XYPlot plot,
            Rectangle2D area,
            ValueAxis times,
            ValueAxis values,
            int renderer,
            PlotRenderingInfo info) {
        surface.setFont(Typeface.REGULAR.font(7));
        List<Rectangle2D> points = labels.stream()
                .map(label -> around(
                        times.valueToJava2D(label.point().x(), area, RectangleEdge.BOTTOM),
                        plot.getRangeAxis(label.axis())
                                .valueToJava2D(label.point().y(), area, RectangleEdge.LEFT)))
                .toList();
        List<Rectangle2D> taken = new ArrayList<>(points);
        for (int i = 0; i < labels.size(); i++) {
            Label label = labels.get(i);
            List<Rectangle2D> places = places(
                    points.get(i).getCenterX(),
                    points.get(i).getCenterY(),
                    surface.getFontMetrics()
                            .getStringBounds(label.text(), surface)
                            .getWidth(),
                    label.isAbove(),
                    area);
            Rectangle2D place = places.stream()
                    .filter(free -> area.contains(free) && taken.stream().noneMatch(free::intersects))
                    .findFirst()
                    .orElse(places.get(0));
            taken.add(place);
            surface.setPaint(BACKGROUND);
            surface.fill(place);
            surface.setPaint(label.color());
            surface.drawString(label.text(), (float) place.getX(), (float) (place.getMaxY() - GAP));
        }
    }

    private static Rectangle2D around(double x, double y) {
        return new Rectangle2D.Double(x - DOT_RADIUS, y - DOT_RADIUS, 2 * DOT_RADIUS, 2 * DOT_RADIUS);
    }

    /** The best one first: it extends towards the middle, since a number that is cut at the edge would read as another. */
    private static List<Rectangle2D> places(double x, double y, double width, boolean isAbove, Rectangle2D area) {
        double leftwards = x - GAP - width;
        double[] sides = x > area.getCenterX() ? new double[] {leftwards, x + GAP} : new double[] {x + GAP, leftwards};
        List<Rectangle2D> places = new ArrayList<>();
        for (int line : new int[] {0, 1, -1, 2, -2}) {
            double top = isAbove ? y - 1 - HEIGHT * (line + 1) : y + 1 + HEIGHT * line;
            for (double left : sides) {
                places.add(new Rectangle2D.Double(left, top, width, HEIGHT));
            }
        }
        return places;
    }
}
