package io.landfall.engine.validation;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks texts that people give to single cells, by the rules, the spelling and the charset of one table. */
public final class CellCheck {
    private static final Pattern DAY_WITH_DOTS = Pattern.compile("(\\d\\d)\\.(\\d\\d)\\.(\\d{4})");

    private static final Pattern DAY_AND_TIME = Pattern.compile("(\\S{10}) (\\d\\d:\\d\\d)(:\\d\\d)?");

    /** Before three digits, a comma may separate thousands. */
    private static final Pattern DECIMAL_COMMA = Pattern.compile("-?\\d+,(\\d{1,2}|\\d{4,})");

    private static final int MAX_SHOWN = 80;

    private final List<WrittenColumn> columns;
    private final List<ColumnValidator> checks;
    private final Charset charset;

    CellCheck(List<WrittenColumn> columns, List<ColumnValidator> checks, Charset charset) {
        this.columns = columns;
        this.checks = checks;
        this.charset = charset;
    }

    /**
     * The text as the column with this index reads it. The cells of a workbook show {@code 31.01.2026} and {@code 2,5},
     * but reach validation as {@code 2026-01-31} and {@code 2.5}.
     */
    public String spelled(int column, String text) {
        Matcher day = DAY_WITH_DOTS.matcher(text);
        String plain = day.matches() ? day.replaceFirst("$3-$2-$1") : text;
        Matcher time = DAY_AND_TIME.matcher(text);
        if (time.matches()) {
            plain = DAY_WITH_DOTS.matcher(time.group(1)).replaceFirst("$3-$2-$1") + "T" + time.group(2)
                    + Objects.requireNonNullElse(time.group(3), ":00");
        }
        if (DECIMAL_COMMA.matcher(text).matches()) {
            plain = text.replace(',', '.');
        }
        return !plain.equals(text)
                        && brokenRule(column, text).equals("type")
                        && !brokenRule(column, plain).equals("type")
                ? plain
                : text;
    }

    /** What is wrong with the text when it is {@linkplain #spelled spelled} so; empty if it is valid. */
    public Optional<Message> problem(int column, String text) {
        if (!new String(text.getBytes(charset), charset).equals(text)) {
            return Optional.of(Message.of("correction.letters")
                    .with("text", UntrustedText.line(text, MAX_SHOWN))
                    .with("charset", charset.name()));
        }
        return Optional.of(brokenRule(column, spelled(column, text)))
                .filter(rule -> !rule.equals(ColumnRules.HOLDS))
                .map(rule -> new RejectionMessages(columns.get(column).dialect())
                        .of(checks.get(column).column(), rule, text));
    }

    /** Whether a cell is valid as it is. */
    boolean holds(int column, byte[] text) {
        return checks.get(column).brokenRule(text).equals(ColumnRules.HOLDS);
    }

    private String brokenRule(int column, String text) {
        return checks.get(column).brokenRule(text.getBytes(charset));
    }
}
