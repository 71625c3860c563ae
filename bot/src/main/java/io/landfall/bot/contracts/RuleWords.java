package io.landfall.bot.contracts;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.source.ApiSource;
import io.landfall.contract.source.TopicSource;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules of a contract in words. */
public final class RuleWords {
    private static final int MOST_NAMED = 10;

    private RuleWords() {}

    /** The type of a column. */
    public static String type(Column column, Texts texts) {
        ColumnType type = column.type();
        if (type instanceof ColumnType.Date date) {
            return texts.get("type.date", date.format());
        }
        if (type instanceof ColumnType.Timestamp moment) {
            return texts.get("type.timestamp", moment.format());
        }
        if (type instanceof ColumnType.Time time) {
            return texts.get("type.time", time.format());
        }
        if (type instanceof ColumnType.Text) {
            return texts.get("type.text");
        }
        if (type instanceof ColumnType.Bool) {
            return texts.get("type.boolean");
        }
        return texts.get(type instanceof ColumnType.Int64 ? "type.integer" : "type.number");
    }

    /** What a column's values must be. */
    public static List<String> rules(Column column, DatasetContract contract, Texts texts) {
        List<String> rules = new ArrayList<>();
        if (column.fromName().isPresent()) {
            rules.add(texts.get(contract.reading().fromSheet().contains(column.name()) ? "must.sheet" : "must.name"));
        }
        if (column.required()) {
            rules.add(texts.get("must.required"));
        }
        column.minimum().ifPresent(least -> rules.add(texts.get("must.minimum", value(column, least))));
        column.maximum().ifPresent(most -> rules.add(texts.get("must.maximum", value(column, most))));
        column.minimumFrom().ifPresent(key -> rules.add(texts.get("must.minimum", key)));
        if (column.isLimitedByArrival()) {
            rules.add(texts.get("must.arrival"));
        } else {
            column.maximumFrom().ifPresent(key -> rules.add(texts.get("must.maximum", key)));
        }
        column.pattern().ifPresent(pattern -> rules.add(texts.get("must.pattern", pattern)));
        if (!column.allowed().isEmpty()) {
            List<String> allowed = column.allowed();
            String named = String.join(", ", allowed.subList(0, Math.min(MOST_NAMED, allowed.size())));
            rules.add(texts.get("must.enum", named + (allowed.size() > MOST_NAMED ? " …" : "")));
        }
        return rules;
    }

    /** What a file must be as a whole. */
    public static List<String> rules(FileRules file, Texts texts) {
        List<String> rules = new ArrayList<>();
        file.keys().forEach(key -> rules.add(texts.get("must.unique", String.join(", ", key))));
        if (file.minRows() > 0) {
            rules.add(texts.get("must.rows", file.minRows()));
        }
        return rules;
    }

    /** Where the rows come from, if not only from files. */
    public static Optional<String> source(DatasetContract contract, Texts texts) {
        return contract.arrival()
                .source()
                .map(source -> source instanceof TopicSource topic
                        ? texts.get("source.topic", topic.topic())
                        : texts.get(
                                "source.api",
                                ((ApiSource) source).host(),
                                texts.duration(((ApiSource) source).every())));
    }

    /** Days and times have limits as they are stored. */
    private static String value(Column column, BigDecimal limit) {
        if (column.type() instanceof ColumnType.Date) {
            return LocalDate.ofEpochDay(limit.longValue()).toString();
        }
        if (column.type() instanceof ColumnType.Time) {
            return LocalTime.MIDNIGHT.plus(limit.longValue(), ChronoUnit.MICROS).toString();
        }
        if (column.type() instanceof ColumnType.Timestamp) {
            return Instant.EPOCH
                    .plus(limit.longValue(), ChronoUnit.MICROS)
                    .toString()
                    .replaceAll("Z$", "");
        }
        return limit.toPlainString();
    }

    /** A column's name in files, if it is another one. */
    public static Optional<String> header(Column column) {
        return column.source().equals(column.name()) || column.source().isEmpty()
                ? Optional.empty()
                : Optional.of(column.source());
    }
}
