package io.landfall.cli.combine.generated;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** How a file spells its cells. In the forms, {@code %} stands for the digits. */
final class Spelling {
    String datePattern = "uuuu-MM-dd";
    String decimalMark = ".";
    String thousandsMark = "";
    String negativeForm = "-%";
    String moneyForm = "%";
    boolean trimsZeros;
    String delimiter = ",";
    Charset charset = StandardCharsets.UTF_8;

    private final Locale locale;

    Spelling(Locale locale) {
        this.locale = locale;
    }

    String spell(Cell cell, boolean money) {
        if (cell instanceof Cell.Day day) {
            return DateTimeFormatter.ofPattern(datePattern, locale).format(day.date());
        }
        if (cell instanceof Cell.Figure figure) {
            String digits = digits(figure.value().abs(), money);
            String unsigned = money ? moneyForm.replace("%", digits) : digits;
            return figure.value().signum() < 0 ? negativeForm.replace("%", unsigned) : unsigned;
        }
        return ((Cell.Text) cell).text();
    }

    private String digits(BigDecimal value, boolean money) {
        String plain = (trimsZeros ? value.stripTrailingZeros() : value).toPlainString();
        int point = plain.contains(".") ? plain.indexOf('.') : plain.length();
        StringBuilder digits = new StringBuilder(plain.replace(".", decimalMark));
        for (int i = point - 3; money && i > 0; i -= 3) {
            digits.insert(i, thousandsMark);
        }
        return digits.toString();
    }
}
