package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Parses the type of a date or timestamp column: format, time zone, language and century. */
final class TimeTypeParser {
    /** The property for the language of month and day names. */
    static final String LANGUAGE = "landfall.language";

    /** The property for the first year that two digits can mean. */
    static final String FIRST_YEAR = "landfall.firstYear";

    private static final ZonedDateTime SAMPLE = ZonedDateTime.of(2031, 12, 24, 17, 45, 58, 0, ZoneOffset.ofHours(3));

    private final ContractDocument document;
    private final ContractProblems problems;
    private final JsonPointer options;
    private final JsonPointer format;
    private final JsonPointer languagePlace;
    private final JsonPointer firstYearPlace;

    TimeTypeParser(
            ContractDocument document, ContractProblems problems, JsonPointer options, CustomProperties properties) {
        this.document = document;
        this.problems = problems;
        this.options = options;
        this.format = options.appendProperty("format");
        this.languagePlace = properties.value(LANGUAGE);
        this.firstYearPlace = properties.value(FIRST_YEAR);
    }

    /** Reports the properties of dates and timestamps on a column of another type. */
    void checkIsNotDeclared() {
        checkIsUsed("", languagePlace, false, "");
        checkIsUsed("", firstYearPlace, false, "");
    }

    private void checkIsUsed(String pattern, JsonPointer place, boolean used, String letters) {
        if (!used && !document.at(place).isMissingNode()) {
            problems.value(
                    place,
                    pattern.isEmpty()
                            ? "is supported for date and timestamp only; leave it out"
                            : "is of no use: the format " + MessageExcerpt.quoted(pattern) + " has " + letters
                                    + "; leave it out");
        }
    }

    Optional<ColumnType> day() {
        String pattern = document.text(format).orElse("yyyy-MM-dd");
        ColumnType.Date day = new ColumnType.Date(pattern, language(pattern), firstYear(pattern));
        return day.alternatives().stream().allMatch(this::isDay) ? Optional.of(day) : Optional.empty();
    }

    private boolean isDay(ColumnType.Date day) {
        String pattern = day.format();
        Optional<TemporalAccessor> sample =
                TimeFormat.isEpoch(pattern) ? notADay(pattern, true) : parsedSample(pattern, () -> TimeFormat.of(day));
        if (sample.isEmpty()) {
            return false;
        }
        LocalDate parsed = sample.get().query(TemporalQueries.localDate());
        boolean whole = TimeFormat.isMonthly(pattern)
                ? parsed != null && parsed.getYear() == SAMPLE.getYear()
                : SAMPLE.toLocalDate().equals(parsed);
        boolean time = sample.get().query(TemporalQueries.localTime()) != null;
        return (whole && !time) || notADay(pattern, time).isPresent();
    }

    private Optional<TemporalAccessor> notADay(String pattern, boolean time) {
        problems.value(
                format,
                MessageExcerpt.quoted(pattern) + " is not a date format; it needs a year, such as dd.MM.yyyy, MM.yyyy"
                        + " or yyyy" + (time ? "; for a time use logicalType: timestamp" : ""));
        return Optional.empty();
    }

    Optional<ColumnType> clock() {
        if (document.at(options).path("timezone").booleanValue()) {
            problems.value(
                    options.appendProperty("timezone"),
                    "is true, but a time of day is stored without a zone; leave it out");
        }
        ColumnType.Time time = new ColumnType.Time(document.text(format).orElse("HH:mm:ss"));
        for (ColumnType.Timestamp one : time.onFirstDay().alternatives()) {
            if (!TimeFormat.isClock(one.format())) {
                problems.value(
                        format,
                        MessageExcerpt.quoted(one.format()) + " is not a format of a time of day; it needs an hour and"
                                + " no date, such as HH:mm:ss");
                return Optional.empty();
            }
            if (parsedSample(one.format(), () -> TimeFormat.of(one)).isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.of(time);
    }

    Optional<ColumnType> timestamp() {
        String pattern = document.text(format).orElse("yyyy-MM-dd'T'HH:mm:ss");
        ColumnType.Timestamp local = new ColumnType.Timestamp(pattern, "", language(pattern), firstYear(pattern));
        List<Boolean> own = new ArrayList<>();
        for (ColumnType.Timestamp one : local.alternatives()) {
            Optional<Boolean> hasZone = hasZone(one);
            if (hasZone.isEmpty()) {
                return Optional.empty();
            }
            own.add(hasZone.get());
        }
        if (new HashSet<>(own).size() > 1) {
            problems.value(
                    format, "mixes formats with and without a time zone; declare two columns, or give all a zone");
            return Optional.empty();
        }
        return zone(own.get(0))
                .map(zone -> new ColumnType.Timestamp(pattern, zone, local.language(), local.firstYear()));
    }

    /** Whether the values of a format say in which zone they are; empty if it is wrong, which was reported. */
    private Optional<Boolean> hasZone(ColumnType.Timestamp local) {
        if (TimeFormat.isEpoch(local.format())) {
            return Optional.of(true);
        }
        return parsedSample(local.format(), () -> TimeFormat.of(local)).flatMap(sample -> {
            if (!hasDayAndHour(sample)) {
                problems.value(
                        format,
                        MessageExcerpt.quoted(local.format()) + " is not a timestamp format;"
                                + " it needs year, month, day and hour, such as dd.MM.yyyy HH:mm:ss");
                return Optional.empty();
            }
            return Optional.of(sample.query(TemporalQueries.zone()) != null);
        });
    }

    private DateLanguage language(String pattern) {
        checkIsUsed(pattern, languagePlace, TimeFormat.hasName(pattern), "no names of months or days, such as MMMM");
        return document.choice(languagePlace, DateLanguage.EN);
    }

    private int firstYear(String pattern) {
        checkIsUsed(pattern, firstYearPlace, TimeFormat.hasShortYear(pattern), "no year of two digits, yy");
        return document.at(firstYearPlace).asInt(ColumnType.BY_ARRIVAL);
    }

    private static boolean hasDayAndHour(TemporalAccessor sample) {
        LocalDate day = sample.query(TemporalQueries.localDate());
        return SAMPLE.toLocalDate().equals(day)
                && sample.query(TemporalQueries.localTime()) != null
                && LocalDateTime.from(sample).getHour() == SAMPLE.getHour();
    }

    /**
     * The time zone of the values.
     *
     * @param own whether the format contains a zone
     */
    private Optional<String> zone(boolean own) {
        JsonPointer timezone = options.appendProperty("timezone");
        JsonPointer defaultTimezone = options.appendProperty("defaultTimezone");
        if (document.at(timezone).isBoolean() && document.at(timezone).booleanValue() != own) {
            problems.value(
                    timezone,
                    own
                            ? "is false, but the format has a zone; leave timezone out, or the zone in the format"
                            : "is true, but the format has no zone; add one to it, such as XX for +0300");
            return Optional.empty();
        }
        boolean isInstant = document.at(options.head())
                .path("physicalType")
                .asText()
                .matches("(?i)timestamp.*(_l?tz|with time zone).*|timestamptz.*");
        String zone = document.text(defaultTimezone).orElse(own || isInstant ? "UTC" : "");
        try {
            return Optional.of(zone.isEmpty() ? "" : ZoneId.of(zone).getId());
        } catch (DateTimeException e) {
            problems.value(
                    defaultTimezone,
                    MessageExcerpt.quoted(zone) + " is not a time zone; try UTC, +03:00 or Europe/Moscow");
            return Optional.empty();
        }
    }

    /** Parses a sample that the format itself wrote; empty if the pattern is invalid, which was reported. */
    private Optional<TemporalAccessor> parsedSample(String pattern, java.util.function.Supplier<TimeFormat> made) {
        try {
            TimeFormat times = made.get();
            return Optional.of(times.parse(times.format(SAMPLE)));
        } catch (IllegalArgumentException | DateTimeException e) {
            problems.value(
                    format,
                    MessageExcerpt.quoted(pattern) + " is not a pattern of DateTimeFormatter that can be read back ("
                            + MessageExcerpt.of(String.valueOf(e.getMessage())) + "); texts in it stand in '', such as"
                            + " yyyy-MM-dd'T'HH:mm:ss");
            return Optional.empty();
        }
    }
}
