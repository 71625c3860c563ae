package io.landfall.format.value;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.reading.Spelling;
import io.landfall.contract.reading.Spelling.Trait;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary.Meaning;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the values of one column that are not written as declared. An empty result means that the text is no such value. */
public record SpelledValue(ColumnType type, Spelling spelling) {
    private static final int CERTAIN_DIGITS = 15;

    /** Day 0 of spreadsheets, in days since 1970-01-01. */
    private static final long SERIAL_EPOCH = -25_569;

    /** Serial numbers from 1954 to 2091; others are more likely amounts. */
    private static final Pattern SERIAL = Pattern.compile("[2-6]\\d{4}(?:[.,]\\d{1,20})?");

    /** A code without the formula that keeps its zeros in a spreadsheet: {@code ="0042"}. */
    public static String unwrapped(String text) {
        return text.length() >= 3 && text.startsWith("=\"") && text.indexOf('"', 2) == text.length() - 1
                ? text.substring(2, text.length() - 1)
                : text;
    }

    /** Whether a text can be a spreadsheet's number for a day. */
    public static boolean isSerial(String text) {
        return text.length() >= 5
                && (text.length() == 5 || text.charAt(5) < '0')
                && SERIAL.matcher(text).matches();
    }

    /** The text of a field without what is no part of its value. */
    public String text(String field) {
        boolean keepsSpaces =
                type instanceof ColumnType.Text && !spelling.traits().contains(Trait.PADDED);
        return unwrapped(keepsSpaces ? field : Row.trimmed(field));
    }

    public Optional<BigDecimal> number(String text) {
        return WrittenNumber.amongFigures(text).flatMap(number -> {
            if (!number.affix().isReadBy(spelling.traits())) {
                return Optional.empty();
            }
            if (number.affix() == NumberAffix.UNIT) {
                return number.value(spelling.decimal())
                        .filter(any -> CellUnits.areSame(number.symbol(), spelling.currency()));
            }
            if (number.isPercent() && spelling.traits().contains(Trait.PERCENT_FRACTION)) {
                return number.value(spelling.decimal()).map(points -> points.movePointLeft(2));
            }
            boolean fits = number.isPercent()
                    ? spelling.traits().contains(Trait.PERCENT_POINTS)
                    : number.symbol().isEmpty()
                            || Vocabulary.currency(number.symbol()).equals(spelling.currency());
            return fits ? number.value(spelling.decimal()).map(this::withoutNoise) : Optional.empty();
        });
    }

    /** Only a run of nines or zeros far behind the type's last place is noise. */
    private BigDecimal withoutNoise(BigDecimal value) {
        return spelling.traits().contains(Trait.BINARY_NOISE)
                        && type instanceof ColumnType.Decimal decimal
                        && value.precision() - value.scale() + decimal.scale() <= CERTAIN_DIGITS - 4
                ? value.round(new MathContext(CERTAIN_DIGITS)).stripTrailingZeros()
                : value;
    }

    /** A boolean, date, time or timestamp, as it is stored. */
    public Optional<Long> stored(String text) {
        if (type instanceof ColumnType.Bool) {
            return Vocabulary.is(Meaning.YES, text)
                    ? Optional.of(1L)
                    : Optional.of(0L).filter(no -> Vocabulary.is(Meaning.NO, text));
        }
        if (spelling.traits().contains(Trait.SERIAL_DATES) && isSerial(text)) {
            long millis = Math.round((Double.parseDouble(text.replace(',', '.')) + SERIAL_EPOCH) * 86_400_000);
            return fromLocal(millis * 1_000, Optional.empty());
        }
        return WrittenTime.of(text)
                .filter(time -> !time.isRare() || spelling.traits().contains(Trait.RARE_TIMES))
                .or(() -> WrittenTime.beforeRemark(text)
                        .filter(any -> spelling.traits().contains(Trait.REMARKS)))
                .flatMap(time -> type instanceof ColumnType.Time
                        ? Optional.of(time.micros())
                                .filter(micros -> time.date().isEmpty() && micros < WrittenTime.DAY)
                        : time.date()
                                .flatMap(this::day)
                                .flatMap(day ->
                                        fromLocal(day.toEpochDay() * WrittenTime.DAY + time.micros(), time.offset())));
    }

    private Optional<LocalDate> day(WrittenDate date) {
        int declared =
                type instanceof ColumnType.Date day ? day.firstYear() : ((ColumnType.Timestamp) type).firstYear();
        boolean isSwapped =
                spelling.traits().contains(Trait.SWAPPED_CELLS) && date.fixed().isPresent();
        return date.fixed()
                .or(spelling::order)
                .flatMap(order ->
                        date.day(order, declared == ColumnType.BY_ARRIVAL ? WrittenTime.ANY_FIRST_YEAR : declared))
                .map(day -> isSwapped && day.getDayOfMonth() <= Month.DECEMBER.getValue()
                        ? LocalDate.of(day.getYear(), day.getDayOfMonth(), day.getMonthValue())
                        : day);
    }

    /** A date has no time to lose, and a local time no offset. */
    private Optional<Long> fromLocal(long micros, Optional<ZoneOffset> offset) {
        if (!(type instanceof ColumnType.Timestamp timestamp)) {
            return micros % WrittenTime.DAY == 0 ? Optional.of(micros / WrittenTime.DAY) : Optional.empty();
        }
        if (timestamp.zone().isEmpty()) {
            return offset.orElse(ZoneOffset.UTC).equals(ZoneOffset.UTC) ? Optional.of(micros) : Optional.empty();
        }
        LocalDateTime local = LocalDateTime.ofEpochSecond(Math.floorDiv(micros, 1_000_000), 0, ZoneOffset.UTC);
        return offset.or(() -> ZoneId.of(timestamp.zone()).getRules().getValidOffsets(local).stream()
                        .findFirst())
                .map(known -> micros - known.getTotalSeconds() * 1_000_000L);
    }
}
