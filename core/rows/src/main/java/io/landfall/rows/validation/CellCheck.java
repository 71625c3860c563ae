package io.landfall.rows.validation;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.value.SpelledValue;
import java.nio.charset.Charset;
import java.util.Comparator;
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

    /** A number or day as Russians write it, if {@link #spelled} makes the same text of that again. */
    public String inRussian(int column, String text) {
        String shown = text.replace('.', ',').replaceFirst("^(\\d{4})-(\\d\\d)-(\\d\\d)$", "$3.$2.$1");
        return spelled(column, shown).equals(text) ? shown : text;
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

    /** What a text means, as a plain number, an ISO date or a text; empty if it is invalid. */
    public Optional<String> value(int column, String text) {
        return checks.get(column)
                .parsed(text.getBytes(charset))
                .map(vector -> PlainValues.of(columns.get(column).column().type(), vector));
    }

    /** A {@linkplain #value value} as this table writes it; empty if no text is known to mean it. It may break a rule. */
    public Optional<String> written(int column, String value) {
        return PlainValues.spellings(columns.get(column), value)
                .filter(text -> !brokenRule(column, text).equals("type"))
                .filter(text -> value(column, text)
                        .map(read -> PlainValues.areEqual(
                                columns.get(column).column().type(), read, value))
                        .orElse(true))
                .min(Comparator.comparing(text -> value(column, text).isEmpty()));
    }

    /** What a replacement makes of a cell; empty if it is not about it, or gives no valid value. */
    public Optional<String> replaced(int column, Replacement replacement, String text) {
        return replacement
                .applyTo(text)
                .or(() -> replacement.applyTo(bare(column, text)))
                .filter(result -> problem(column, result).isEmpty());
    }

    /** A text of a text column without what is no part of its value, such as padding. */
    String bare(int column, String text) {
        WrittenColumn written = columns.get(column);
        return written.spelling()
                .filter(any -> written.column().type() instanceof ColumnType.Text)
                .map(spelling -> new SpelledValue(written.column().type(), spelling).text(text))
                .orElse(text);
    }

    boolean holds(int column, byte[] text) {
        return checks.get(column).brokenRule(text).equals(ColumnRules.HOLDS);
    }

    private String brokenRule(int column, String text) {
        return checks.get(column).brokenRule(text.getBytes(charset));
    }
}
