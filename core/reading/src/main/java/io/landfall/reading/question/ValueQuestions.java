package io.landfall.reading.question;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.internal.recording.TimeBase.Unit;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Kind;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.contract.reading.Spelling.Trait;
import io.landfall.reading.decision.Decisions;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Questions about how values are spelled, and about their units. A {@code scope} is that of the table's header. */
public final class ValueQuestions {

    /** The answer that {@code 01:05} is 65 seconds. */
    public static final String MINUTES = "minutes";

    /** The answer that numbers are converted to the unit of their column. */
    public static final String CONVERT = "convert";

    private ValueQuestions() {}

    /** The {@code examples} are the same bytes in each charset that fits, the likeliest first. */
    public static Question charset(Map<String, String> examples) {
        Entry entry = Entry.of(Kind.CHARSET, "", "text", Message.of("question.charset"));
        examples.forEach((name, example) -> entry.choice(
                name,
                Message.of("question.charset.choice").with("charset", name).with("example", Decisions.shown(example))));
        return entry.question();
    }

    /** The {@code values} are those of the example with each decimal separator, the likeliest first. */
    public static Question decimal(String scope, String header, String example, Map<String, BigDecimal> values) {
        Message text = Message.of("question.decimal")
                .with("column", Decisions.shown(header))
                .with("example", example);
        Entry entry = Entry.of(Kind.DECIMAL, "", scope, text);
        values.forEach((sign, value) -> entry.choice(
                sign,
                value.scale() > 0
                        ? Message.of("question.decimal.fraction").with("about", value.setScale(0, RoundingMode.HALF_UP))
                        : Message.of("question.decimal.thousands").with("value", value.toPlainString())));
        return entry.question();
    }

    /** An answer is the name of a {@link Trait}. */
    public static Question percent(String scope, Column column, String example) {
        Message text = Message.of("question.percent")
                .with("column", Decisions.shown(column.source()))
                .with("example", example);
        return Entry.of(Kind.PERCENT, column.name(), scope, text)
                .choice(Trait.PERCENT_POINTS.name(), Message.of("question.percent.points"))
                .choice(Trait.PERCENT_FRACTION.name(), Message.of("question.percent.fraction"))
                .question();
    }

    /** An answer is the name of an order. One about dates with dots does not hold for others. */
    public static Question dateOrder(
            String scope, boolean hasDots, String header, String example, List<DateOrder> orders) {
        Message text = Message.of("question.date-order")
                .with("column", Decisions.shown(header))
                .with("example", example);
        return orders(scope + (hasDots ? "-dots" : ""), text, orders);
    }

    /** About an order that the path contradicts. A lasting answer holds only for files whose paths show the same. */
    public static Question dateOrderOfPath(
            String scope,
            String header,
            String example,
            Map.Entry<DateOrder, LocalDate> named,
            Map.Entry<DateOrder, LocalDate> usual) {
        Message text = Message.of("question.date-order.path")
                .with("column", Decisions.shown(header))
                .with("example", example)
                .with("usual", usual.getValue())
                .with("named", named.getValue());
        String own = scope + "-path-" + named.getKey().name().toLowerCase(Locale.ROOT);
        return orders(own, text, List.of(named.getKey(), usual.getKey()));
    }

    /** About date cells that a spreadsheet made of texts with the other order of day and month. The other answer is {@link Decisions#KEEP}. */
    public static Question swappedDays(String scope, Column column, String text, LocalDate cell, LocalDate swapped) {
        Message message = Message.of("question.swapped-days")
                .with("column", Decisions.shown(column.source()))
                .with("example", Decisions.shown(text))
                .with("cell", cell)
                .with("swapped", swapped);
        return Entry.of(Kind.DATE_ORDER, "cells-" + column.name(), scope, message)
                .choice("swap", Message.of("question.swapped-days.swap"))
                .choice(Decisions.KEEP, Message.of("question.swapped-days.keep"))
                .orRefuse();
    }

    private static Question orders(String scope, Message text, List<DateOrder> orders) {
        Entry entry = Entry.of(Kind.DATE_ORDER, "", scope, text);
        for (DateOrder order : orders) {
            Message label = switch (order) {
                case DMY -> Message.of("draft.date-order.day");
                case MDY -> Message.of("draft.date-order.month");
                case YMD -> Message.of("question.date-order.year");
            };
            entry.choice(order.name(), label);
        }
        return entry.question();
    }

    /** Whether {@code 01:05} is 65 seconds or 65 minutes. */
    public static Question clock(String header, boolean isLikelyMinutes) {
        Message text = Message.of("recording.clock").with("column", Decisions.shown(header));
        return Entry.of(Kind.UNIT, "clock", Decisions.scope(List.of(header)), text)
                .choice("hours", Message.of("recording.clock.hours"))
                .choice(MINUTES, Message.of("recording.clock.minutes"), isLikelyMinutes)
                .question();
    }

    /** About another unit than that of the column. Without evidence that the two are the same, that is not recommended. */
    public static Question unit(Column column, String found, boolean isLikelySame) {
        Message text = Message.of("question.unit")
                .with("column", Decisions.shown(column.source()))
                .with("found", found)
                .with("unit", column.unit().orElse(""));
        Question question = Entry.of(Kind.UNIT, column.name(), Decisions.scope(List.of(found)), text)
                .choice("same", Message.of("question.unit.same"))
                .orRefuse();
        return isLikelySame ? question : question.withoutRecommendation();
    }

    /**
     * About a channel in a unit that can be converted. A difference of temperatures must not be shifted, so only a factor is recommended.
     *
     * @param isMatched whether the field is that column in any case; otherwise it may be another channel
     */
    public static Question conversion(Column column, String found, String unit, boolean isMatched, boolean isFactor) {
        Message text = Message.of("run.other-unit")
                .with("column", Decisions.shown(column.source()))
                .with("found", found)
                .with("unit", unit);
        Question question = Entry.of(Kind.UNIT, column.name(), Decisions.scope(List.of(found)), text)
                .choice(
                        CONVERT,
                        Message.of("run.other-unit.convert")
                                .with("found", found)
                                .with("unit", unit))
                .choice(
                        isMatched ? "same" : HeaderQuestions.ABSENT,
                        isMatched ? Message.of("run.other-unit.same") : Message.of("run.other-unit.apart"))
                .orRefuse();
        return isFactor ? question : question.withoutRecommendation();
    }

    /** The same for the columns of a table whose headers have another unit. The first gives it its id. */
    public static Question conversionInTable(List<Column> columns, String found, String unit) {
        Question question = conversion(columns.get(0), found, unit, false, true);
        Message ofSeveral = Message.of("question.other-unit.several")
                .with("columns", headers(columns))
                .with("found", found)
                .with("unit", unit);
        return question.withText(columns.size() == 1 ? question.text() : ofSeveral)
                .withChoices(List.of(
                        question.choices().get(0),
                        new Question.Choice(HeaderQuestions.ABSENT, Message.of("question.other-unit.apart")),
                        Decisions.refusal()));
    }

    /** About such columns whose type can't hold the converted numbers. */
    public static Question noConversion(List<Column> columns, String found, String unit) {
        Message text = Message.of("question.other-unit.inexact")
                .with("columns", headers(columns))
                .with("found", found)
                .with("unit", unit);
        return Entry.of(Kind.UNIT, columns.get(0).name(), Decisions.scope(List.of(found)), text)
                .refusal(true)
                .choice(HeaderQuestions.ABSENT, Message.of("question.other-unit.apart"))
                .question();
    }

    private static Message headers(List<Column> columns) {
        return Decisions.listed(columns.stream().map(Column::source).toList());
    }

    /** About a header that names another zone than its column has. The times are not converted, so no answer is recommended. */
    public static Question zone(Column column, String declared, String found) {
        Message text = Message.of("zone.other-header")
                .with("column", Decisions.shown(column.source()))
                .with("found", found)
                .with("zone", declared);
        return Entry.of(Kind.UNIT, column.name(), Decisions.scope(List.of(declared, found)), text)
                .choice(Decisions.KEEP, Message.of("zone.as-written").with("zone", declared))
                .orRefuse()
                .withoutRecommendation();
    }

    /** About amounts in {@code others} than the currency of their column. */
    public static Question currency(Column column, List<String> found, String currency, List<String> others) {
        Message text = Message.of("question.currency")
                .with("column", Decisions.shown(column.source()))
                .with("currency", currency)
                .with("others", others);
        return Entry.of(Kind.UNIT, column.name(), Decisions.scope(found), text)
                .choice("reject", Message.of("question.currency.reject"))
                .orRefuse();
    }

    /** About cells whose formats show several currencies. */
    public static Question shownCurrencies(String scope, Column column, List<String> currencies) {
        Message text = Message.of("look.currencies")
                .with("column", Decisions.shown(column.source()))
                .with("currencies", currencies);
        return Entry.of(Kind.UNIT, column.name(), scope, text).asItIs(false);
    }

    /** About a run whose steps in time do not fit the declared unit. */
    public static Question timeScale(String column, String header, String declaredUnit, Unit unit) {
        Message text = Message.of("run.other-scale")
                .with("column", Decisions.shown(header))
                .with("unit", unit.inWords());
        return Entry.of(Kind.UNIT, column, Decisions.scope(List.of(declaredUnit)), text)
                .refusal(true)
                .choice("same", Message.of("question.unit.same"))
                .question();
    }

    /** About amounts in cells that are merged over several lines. The first column gives it its id. */
    public static Question merged(String scope, List<Column> columns, long first, long last) {
        List<String> headers = columns.stream().map(Column::source).toList();
        Message text = columns.size() == 1
                ? Message.of("look.merged")
                        .with("column", Decisions.shown(headers.get(0)))
                        .with("first", first)
                        .with("last", last)
                : Message.of("look.merged-columns")
                        .with("columns", Decisions.listed(headers))
                        .with("first", first)
                        .with("last", last);
        return Entry.of(Kind.SECOND_TABLE, "merged-" + columns.get(0).name(), scope, text)
                .choice("once", Message.of("look.merged-once"))
                .choice(Decisions.KEEP, Message.of("look.merged-each"))
                .orRefuse();
    }

    /** About a sign that values were not understood, such as many rows that would be rejected. */
    public static Question unread(String scope, String subject, Message sign, boolean isUsable) {
        return Entry.of(Kind.SECOND_TABLE, subject, scope, sign).asItIs(isUsable);
    }
}
