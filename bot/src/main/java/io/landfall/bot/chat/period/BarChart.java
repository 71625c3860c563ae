package io.landfall.bot.chat.period;

import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.history.CalendarPeriod;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.NumberFormat;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Totals as bars of characters. Unlike a picture, they are part of the message, and change with it. */
final class BarChart {
    /** With its label and its figure, a line fits the 32 characters of a narrow phone. */
    private static final int WIDTH = 12;

    private static final MathContext DIGITS = new MathContext(3);

    private BarChart() {}

    /** A total in doubt has a pale bar, so that it is not taken for a decline. */
    record Bar(CalendarPeriod period, Optional<BigDecimal> figure, boolean isInDoubt) {}

    /** The scale begins at 0. A negative total has a bar of minus signs. */
    static List<String> lines(List<Bar> bars, Texts texts) {
        Locale locale = Locale.forLanguageTag(texts.language());
        NumberFormat brief = NumberFormat.getCompactNumberInstance(locale, NumberFormat.Style.SHORT);
        brief.setMaximumFractionDigits(6);
        double largest = bars.stream().mapToDouble(BarChart::size).max().orElse(0);
        int labelWidth = bars.stream()
                .mapToInt(bar -> label(bar.period(), locale).length())
                .max()
                .orElse(0);
        return bars.stream()
                .map(bar -> String.join(
                        " ",
                        padded(label(bar.period(), locale), labelWidth),
                        padded(blocks(bar, largest), WIDTH),
                        bar.figure()
                                .map(exact -> brief.format(exact.round(DIGITS).doubleValue()))
                                .orElse("–")))
                .toList();
    }

    private static String blocks(Bar bar, double largest) {
        if (size(bar) == 0) {
            return "";
        }
        String block = bar.isInDoubt() ? "░" : "█";
        return (bar.figure().orElseThrow().signum() < 0 ? "−" : block)
                .repeat(Math.max(1, (int) Math.round(WIDTH * size(bar) / largest)));
    }

    private static double size(Bar bar) {
        return Math.abs(bar.figure().map(BigDecimal::doubleValue).orElse(0.0));
    }

    private static String label(CalendarPeriod period, Locale locale) {
        String pattern = switch (period.length()) {
            case DAY, WEEK -> "d MMM";
            case MONTH -> "LLL yy";
            case QUARTER -> "QQQ yy";
            case YEAR -> "yyyy";
        };
        return DateTimeFormatter.ofPattern(pattern, locale)
                .format(period.first())
                .replace(".", "");
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length());
    }
}
