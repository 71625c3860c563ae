package io.landfall.report.document;

import java.awt.Color;

/** The colours of chart series. They can be distinguished in greyscale and by colour-blind people. */
public enum SeriesColor {
    /** High values. */
    WARM(0xC8502D),
    /** Means, and a series that stands alone. */
    CALM(0x3C4650),
    /** Low values. */
    COLD(0x2D6FB5),
    /** A further series. */
    GOLD(0xC9982A),
    /** A further series. */
    TEAL(0x2F8F83),
    /** A further series. */
    PLUM(0x82518F);

    private final int rgb;

    SeriesColor(int rgb) {
        this.rgb = rgb;
    }

    public Color color() {
        return new Color(rgb);
    }

    /** The colour for the n-th of several equal series, from 0. */
    public static SeriesColor ofIndex(int index) {
        SeriesColor[] series = {COLD, WARM, TEAL, GOLD, PLUM, CALM};
        return series[index % series.length];
    }
}
