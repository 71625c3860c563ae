package io.landfall.rows.stored;

import io.landfall.contract.dataset.ColumnType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives stored values the type that their column has today. A value that the type can't hold exactly becomes a text. */
final class Retyping {
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(\\d{1,40}(\\.\\d{0,40})?|\\.\\d{1,40})([eE][-+]?\\d{1,3})?");
    private static final Pattern SPACES = Pattern.compile("\\h");
    /** Before three digits, a comma may separate thousands. */
    private static final Pattern DECIMAL_COMMA = Pattern.compile(",(?!\\d{3}$)");

    private final ColumnType declared;
    private final CellType type;
    private final ZoneId zone;
    private final boolean isKey;

    Retyping(ColumnType declared, ZoneId zone, boolean isKey) {
        this.declared = declared;
        this.type = CellType.of(declared);
        this.zone = zone;
        this.isKey = isKey;
    }

    CellType type() {
        return type;
    }

    /** The local time of each cell, or {@link Micros#NONE}. */
    long[] times(Cells stored) {
        return Micros.local(stored.type.hasDate() ? stored : apply(stored), zone);
    }

    Cells apply(Cells stored) {
        if (stored.type.equals(type)) {
            return stored;
        }
        Cells cells = new Cells(type, stored.size());
        List<DateTimeFormatter> formats = formats(stored.type);
        for (int i = 0; i < stored.size(); i++) {
            cells.missing[i] = stored.missing[i];
            if (!stored.missing[i]) {
                String text = text(stored, i);
                Optional<Long> value = parse(text.strip(), formats);
                if (value.isPresent()) {
                    cells.numbers[i] = value.get();
                } else {
                    cells.setText(i, text.getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        return cells;
    }

    private String text(Cells stored, int row) {
        if (stored.type.kind() == CellType.Kind.DOUBLE && !isKey) {
            double value = Double.longBitsToDouble(stored.numbers[row]);
            return Double.isFinite(value)
                    ? Digits.decimal(value).stripTrailingZeros().toPlainString()
                    : stored.text(row);
        }
        // An amount is written with its decimal places, and an id without.
        return stored.type.scale() > 0 && (isKey || !type.equals(CellType.TEXT))
                ? BigDecimal.valueOf(stored.numbers[row], stored.type.scale())
                        .stripTrailingZeros()
                        .toPlainString()
                : stored.text(row);
    }

    static Optional<BigDecimal> number(String text) {
        String plain = NUMBER.matcher(text).matches()
                ? text
                : DECIMAL_COMMA.matcher(SPACES.matcher(text).replaceAll("")).replaceFirst(".");
        return NUMBER.matcher(plain).matches() ? Optional.of(new BigDecimal(plain)) : Optional.empty();
    }

    private Optional<Long> parse(String text, List<DateTimeFormatter> formats) {
        return switch (type.kind()) {
            case TEXT -> Optional.empty();
            case EXACT ->
                number(text)
                        .map(number -> number.movePointRight(type.scale()))
                        .filter(unscaled -> unscaled.compareTo(BigDecimal.valueOf(unscaled.longValue())) == 0)
                        .map(BigDecimal::longValue);
            case DOUBLE -> number(text).map(number -> Double.doubleToLongBits(number.doubleValue()));
            case BOOLEAN -> bool(text, (ColumnType.Bool) declared);
            case DATE, TIME, LOCAL_TIMESTAMP, INSTANT ->
                formats.stream()
                        .flatMap(format -> time(text, format).stream())
                        .findFirst()
                        .flatMap(this::stored);
        };
    }

    private static Optional<Long> bool(String text, ColumnType.Bool words) {
        if (Stream.concat(Stream.of("true", "1"), words.yes().stream()).anyMatch(text::equalsIgnoreCase)) {
            return Optional.of(1L);
        }
        return Stream.concat(Stream.of("false", "0"), words.no().stream()).anyMatch(text::equalsIgnoreCase)
                ? Optional.of(0L)
                : Optional.empty();
    }

    private List<DateTimeFormatter> formats(CellType stored) {
        if (stored.hasDate()) {
            return List.of(
                    stored.kind() == CellType.Kind.DATE ? DateTimeFormatter.ISO_DATE : DateTimeFormatter.ISO_DATE_TIME);
        }
        ColumnType written = declared instanceof ColumnType.Time time ? time.onFirstDay() : declared;
        Stream<String> patterns = Stream.empty();
        if (written instanceof ColumnType.Date date) {
            patterns = date.alternatives().stream().map(ColumnType.Date::format);
        } else if (written instanceof ColumnType.Timestamp time) {
            patterns = time.alternatives().stream().map(ColumnType.Timestamp::format);
        }
        return Stream.concat(
                        patterns.flatMap(pattern -> format(pattern).stream()),
                        Stream.of(DateTimeFormatter.ISO_DATE, DateTimeFormatter.ISO_DATE_TIME))
                .toList();
    }

    /** Empty for a format that is no pattern, such as {@code epoch-millis}. */
    private static Optional<DateTimeFormatter> format(String pattern) {
        try {
            return Optional.of(DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Empty if the text has another format. */
    private Optional<LocalDateTime> time(String text, DateTimeFormatter format) {
        try {
            TemporalAccessor parsed = format.parse(text);
            if (parsed.query(TemporalQueries.zone()) != null) {
                return Optional.of(LocalDateTime.ofInstant(Instant.from(parsed), zone));
            }
            return Optional.of(LocalDateTime.of(
                    type.hasDate() ? LocalDate.from(parsed) : LocalDate.EPOCH,
                    Objects.requireNonNullElse(parsed.query(TemporalQueries.localTime()), LocalTime.MIDNIGHT)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private Optional<Long> stored(LocalDateTime time) {
        if (type.kind() == CellType.Kind.DATE) {
            return time.toLocalTime().equals(LocalTime.MIDNIGHT)
                    ? Optional.of(time.toLocalDate().toEpochDay())
                    : Optional.empty();
        }
        return Optional.of(Micros.of(
                type.kind() == CellType.Kind.INSTANT
                        ? LocalDateTime.ofInstant(time.atZone(zone).toInstant(), ZoneOffset.UTC)
                        : time));
    }
}
