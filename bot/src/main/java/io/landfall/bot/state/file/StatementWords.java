package io.landfall.bot.state.file;

import io.landfall.bot.text.Texts;
import io.landfall.contract.reading.Statement;
import java.math.BigDecimal;

/** The parts of a statement that pages and messages write alike. */
public final class StatementWords {
    private StatementWords() {}

    /** With a minus sign that is as wide as a digit. */
    public static String amount(BigDecimal amount, Texts texts) {
        return (amount.signum() < 0 ? "−" : "") + texts.number(amount.abs());
    }

    /** Where a line is. It may quote the name of a sheet. */
    public static String place(Statement.Excerpt line, Texts texts) {
        String number = String.valueOf(line.line());
        return line.sheet().isEmpty()
                ? texts.get("statement.line", number)
                : texts.get("statement.sheet-line", line.sheet(), number);
    }
}
