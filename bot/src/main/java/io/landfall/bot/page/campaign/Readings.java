package io.landfall.bot.page.campaign;

import io.landfall.bot.page.picture.RunLimits;
import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.PublishedTable;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.LimitWords;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Writes values and times of a recording for people.
 *
 * @param axis what the coordinates of its times are
 */
public record Readings(DatasetContract contract, Field.Kind axis, Texts texts) {
    private static final int DIGITS = 6;

    /** What people call a channel, with its unit. */
    public String title(String column) {
        int index = contract.indexOf(column);
        return contract.report()
                .flatMap(report -> report.names().label(column, texts.language()))
                .orElseGet(() -> index < 0
                        ? column
                        : PublishedTable.title(contract.columns().get(index)));
    }

    /** With six decimals at most, but with six digits at least. */
    public String value(double value) {
        if (!Double.isFinite(value)) {
            return String.valueOf(value);
        }
        BigDecimal exact = BigDecimal.valueOf(value);
        int decimals = Math.max(DIGITS, DIGITS + exact.scale() - exact.precision());
        return texts.number(exact.setScale(decimals, RoundingMode.HALF_UP).stripTrailingZeros());
    }

    /** By the recording's own clock; else in seconds, or as the number of the row. */
    public String time(RunLimits.When when) {
        return when.x()
                .map(this::clock)
                .or(() -> when.seconds().map(this::seconds))
                .orElseGet(() -> when.row() > 0 ? texts.get("campaign.row", when.row()) : "–");
    }

    public String seconds(double seconds) {
        return texts.get("campaign.time.s", value(seconds));
    }

    /** A measured share. It is rounded down, so that a run with a gap never shows 100 %. */
    public String percent(double share) {
        return texts.number(BigDecimal.valueOf(share)
                        .movePointRight(2)
                        .setScale(1, RoundingMode.DOWN)
                        .stripTrailingZeros())
                + "\u00a0%";
    }

    private String clock(double x) {
        return switch (axis) {
            case NUMBER, TEXT ->
                Recording.timeOf(contract).orElse(null) instanceof TimeBase.Elapsed elapsed
                        ? texts.get("campaign.time." + elapsed.unit().symbol(), value(x))
                        : value(x);
            case DATE -> texts.day(local(x).toLocalDate());
            case TIME -> DateTimeFormatter.ISO_LOCAL_TIME.format(local(x));
            case TIMESTAMP -> texts.value(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local(x)));
            case INSTANT -> texts.value(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local(x)) + "Z");
        };
    }

    private static LocalDateTime local(double seconds) {
        return LocalDateTime.ofInstant(
                Instant.EPOCH.plus(Math.round(seconds * 1e6), ChronoUnit.MICROS), ZoneOffset.UTC);
    }

    /** What a limit demands, without its channel. */
    public String demand(RunLimits.Judged limit) {
        Optional<String> phase = Optional.of(limit.phase()).filter(name -> !name.isEmpty());
        LimitWords words = new LimitWords(
                limit.atLeast(),
                limit.atMost(),
                limit.seconds(),
                phase,
                limit.allowedGap(),
                limit.atLeastFormula(),
                limit.atMostFormula());
        return texts.said(words.whole());
    }
}
