package io.landfall.report.document;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;

/** One cell of a table. */
public sealed interface Cell {

    /** The text that the reader sees. */
    String shown();

    /** Plain text; never interpreted as a formula or markup. */
    record Text(String text) implements Cell {

        /** Several pages, such as a list of conclusions. A cell of Excel holds it also if each character takes two. */
        private static final int MAX_LENGTH = 16_000;

        /** Cleans the text. */
        public Text {
            text = PrintableText.of(text, MAX_LENGTH);
        }

        @Override
        public String shown() {
            return text;
        }
    }

    /**
     * An exact figure.
     *
     * @param value shown with all digits of its scale
     * @param unrounded what a workbook keeps behind the shown value
     */
    record Figure(BigDecimal value, double unrounded) implements Cell {

        /** A figure that is exactly what it shows. */
        public Figure(BigDecimal value) {
            this(value, value.doubleValue());
        }

        @Override
        public String shown() {
            return value.toPlainString();
        }
    }

    /** A calendar day. */
    record Day(LocalDate day) implements Cell {

        @Override
        public String shown() {
            return day.toString();
        }
    }

    /** A local date and time. */
    record DateTime(LocalDateTime time) implements Cell {
        private static final DateTimeFormatter SHOWN = new DateTimeFormatterBuilder()
                .appendPattern("uuuu-MM-dd HH:mm:ss")
                .appendFraction(ChronoField.MICRO_OF_SECOND, 0, 6, true)
                .toFormatter(Locale.ROOT);

        @Override
        public String shown() {
            return SHOWN.format(time);
        }
    }

    /** A length of time. */
    record Span(Duration span) implements Cell {

        @Override
        public String shown() {
            return "%s%d:%02d:%02d"
                    .formatted(
                            span.isNegative() ? "-" : "",
                            span.abs().toHours(),
                            span.abs().toMinutesPart(),
                            span.abs().toSecondsPart());
        }
    }

    /** A missing figure. */
    record Missing() implements Cell {

        @Override
        public String shown() {
            return "–";
        }
    }

    static Cell text(String text) {
        return new Text(text);
    }
}
