package io.landfall.contract.internal.formula;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.Notation;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.Optional;

/** What a figure or a part of it gives. */
public sealed interface Value {
    /** An empty cell, or a total of no values. */
    Value NONE = new Missing(Message.of("figure.no-values"));

    static Value of(BigDecimal number) {
        return new Number(number);
    }

    static Value of(Optional<BigDecimal> number) {
        return number.map(Value::of).orElse(NONE);
    }

    /** As a table shows it; a dash if it is missing. */
    static String inWords(Value value, String language) {
        if (value instanceof Number number) {
            return Notation.in(language).number(number.shown());
        }
        if (value instanceof Bool condition) {
            return (condition.value() ? Message.of("edit.yes") : Message.of("edit.none")).in(language);
        }
        if (value instanceof Time time) {
            return time.value() instanceof LocalDateTime
                    ? Notation.in(language).value(time.text())
                    : time.text().replace('.', language.equals("ru") ? ',' : '.');
        }
        return value instanceof Text text ? text.in(language) : "–";
    }

    /** Empty for all other values. With a default method, initializing {@link #NONE} could deadlock. */
    Optional<BigDecimal> number();

    /** A number that is not rounded yet. */
    @SuppressWarnings({"JavaLangClash", "AvoidCommonTypeNames"}) // it is written Value.Number
    record Number(BigDecimal value) implements Value {
        private static final int MAX_DECIMALS = 6;
        private static final int MIN_DIGITS = 4;

        @Override
        public Optional<BigDecimal> number() {
            return Optional.of(value);
        }

        /** For people: a long fraction keeps two decimals, or four digits if that is more. */
        public BigDecimal shown() {
            int decimals = value.scale() <= MAX_DECIMALS || value.signum() == 0
                    ? Math.max(0, Math.min(value.scale(), MAX_DECIMALS))
                    : Math.max(2, MIN_DIGITS - value.precision() + value.scale());
            return value.setScale(decimals, RoundingMode.HALF_UP);
        }
    }

    /**
     * External text.
     *
     * @param value as formulas compare it
     * @param inRussian as a Russian page or form shows it: the numbers that were joined into it have decimal commas
     */
    record Text(String value, String inRussian) implements Value {
        public Text(String value) {
            this(value, value);
        }

        public String in(String language) {
            return language.equals("ru") ? inRussian : value;
        }

        @Override
        public Optional<BigDecimal> number() {
            return Optional.empty();
        }
    }

    /** A {@code LocalDateTime} on the clock of its column, or a {@code LocalTime}. */
    record Time(Temporal value) implements Value {
        @Override
        public Optional<BigDecimal> number() {
            return Optional.empty();
        }

        /** Such as {@code 2026-05-14 10:47:40.26}. */
        public String text() {
            String clock = DateTimeFormatter.ISO_LOCAL_TIME.format(value);
            return value instanceof LocalDateTime time ? time.toLocalDate() + " " + clock : clock;
        }
    }

    /** The result of a condition. */
    record Bool(boolean value) implements Value {
        @Override
        public Optional<BigDecimal> number() {
            return Optional.empty();
        }
    }

    /** No value, with the reason. */
    record Missing(Message why) implements Value {
        @Override
        public Optional<BigDecimal> number() {
            return Optional.empty();
        }
    }
}
