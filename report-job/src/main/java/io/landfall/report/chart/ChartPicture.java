package io.landfall.report.chart;

import io.landfall.report.document.Chart;
import io.landfall.report.font.Typeface;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import javax.imageio.ImageIO;
import org.jfree.chart.JFreeChart;

/** Draws charts as pictures that are sharp in print. */
public final class ChartPicture {
    private static final double DOTS_A_POINT = 300 / 72.0;

    private ChartPicture() {}

    /**
     * Charts over the same horizontal axis, one above the other, as PNG.
     *
     * @param width in points, as in the document, so that letters have their size
     * @param height in points
     */
    public static byte[] png(List<? extends Chart> charts, double width, double height, Locale locale) {
        Typeface.install();
        JFreeChart drawing = new ChartRenderer(locale, width).of(charts);
        BufferedImage image = new BufferedImage(
                (int) Math.round(width * DOTS_A_POINT),
                (int) Math.round(height * DOTS_A_POINT),
                BufferedImage.TYPE_3BYTE_BGR); // the encoder reads bytes faster than packed pixels
        Graphics2D surface = image.createGraphics();
        surface.setColor(Color.WHITE);
        surface.fillRect(0, 0, image.getWidth(), image.getHeight());
        surface.setRenderingHint(RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
        surface.scale(DOTS_A_POINT, DOTS_A_POINT);
        drawing.draw(surface, new Rectangle2D.Double(0, 0, width, height));
        surface.dispose();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "png", bytes);
        } catch (IOException e) {
            throw new UncheckedIOException("can't encode a chart", e);
        }
        return bytes.toByteArray();
    }
}
