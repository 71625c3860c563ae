package io.landfall.reading.title;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.title.TitleCell;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.TableLayout;
import io.landfall.contract.sender.Sender;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.date.FormPeriods;
import io.landfall.reading.date.TitleDates;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.row.HeaderKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The values of the columns with {@code landfall.fromTitle}. */
public final class TitleColumns {
    /** Reason for a file whose title lacks a value. */
    public static final String REASON = "no-title";

    /** Leaves room for a number within the longest name of a sender. */
    private static final int MAX_NAME_LENGTH = 55;

    /** Between a column and the known sender of whom a name in it is a spelling. No name of a column has it. */
    private static final String SPELLING_OF = "\n";

    private TitleColumns() {}

    /**
     * The values to pin for one table.
     *
     * @throws UnreadableFileException if a value is ambiguous, or if the date, the sender or a required one is missing
     */
    public static Map<String, String> values(List<Row> titles, Terms terms) throws UnreadableFileException {
        return terms.contract().reading().fromTitle().isEmpty() ? Map.of() : values(new Title(titles), terms);
    }

    /** The same for a title that may have further places. */
    public static Map<String, String> values(Title title, Terms terms) throws UnreadableFileException {
        DatasetContract contract = terms.contract();
        Map<String, String> values = new HashMap<>();
        for (Column column : contract.columns()) {
            TitleCell place = contract.reading().fromTitle().get(column.name());
            if (place != null) {
                value(title, place, column, terms).ifPresent(value -> values.put(column.name(), value));
            }
        }
        ofSender(contract)
                .map(values::get)
                .filter(name -> listed(contract, name).isEmpty())
                .ifPresent(name -> addSender(name, terms));
        return values;
    }

    private static void addSender(String name, Terms terms) {
        Message note = Message.of("title.new-sender").with("sender", Decisions.shown(name));
        terms.decisions().note(note);
        if (terms.contract().grows()) {
            terms.decisions()
                    .need(new Growth(
                            Growth.Kind.SENDER, name, ofSender(terms.contract()).orElseThrow(), note));
        }
    }

    private static Optional<String> value(Title title, TitleCell place, Column column, Terms terms)
            throws UnreadableFileException {
        boolean isDate = column.type().hasDate();
        List<String> found = title.find(place, isDate);
        if (found.isEmpty()) {
            if (TitleDates.columnOfFile(terms.contract()).equals(Optional.of(column.name()))) {
                return Optional.empty(); // another place may date the file, or else it asks
            }
            if (isNeeded(terms.contract(), column)) {
                throw new UnreadableFileException(
                        REASON,
                        isDate
                                ? Message.of("title.no-date")
                                        .with("column", column.title())
                                        .with("place", place.shown())
                                : Message.of("title.missing")
                                        .with("column", column.title())
                                        .with("place", place.shown()));
            }
            terms.decisions()
                    .note(Message.of("title.empty")
                            .with("column", column.title())
                            .with("place", place.shown()));
            return Optional.empty();
        }
        if (isDate) {
            if (terms.contract().overview().time().equals(Optional.of(column.name()))) {
                FormPeriods.check(String.join("\n", found), terms.contract(), terms.decisions());
            }
            return Optional.of(
                    TitleDates.of(String.join("\n", found), terms.decisions()).toString());
        }
        if (found.size() > 1) {
            throw new UnreadableFileException(
                    REASON,
                    Message.of("title.several").with("column", column.title()).with("values", Decisions.listed(found)));
        }
        String text = found.get(0);
        return Optional.of(
                ofSender(terms.contract()).equals(Optional.of(column.name()))
                        ? spelled(text, column.name(), terms)
                        : text);
    }

    /** A sender's name as rows store it. Another spelling becomes the usual one, and the contract learns it. */
    private static String spelled(String text, String column, Terms terms) throws UnreadableFileException {
        Optional<Sender> listed =
                listed(terms.contract(), text).flatMap(terms.contract().senders()::named);
        if (listed.isPresent()) {
            return listed.filter(sender ->
                            sender.spellings().stream().map(HeaderKey::of).anyMatch(HeaderKey.of(text)::equals))
                    .flatMap(Sender::mark)
                    .filter(mark -> !mark.isPrefix())
                    .map(Sender.Mark::text)
                    .orElse(text);
        }
        String meant = SimilarSenders.meant(text, terms);
        if (!meant.equals(text) && terms.contract().grows()) {
            Message note = Message.of("title.new-spelling")
                    .with("sender", Decisions.shown(text))
                    .with("known", Decisions.shown(meant));
            String known = listed(terms.contract(), meant).orElse(meant);
            terms.decisions().need(new Growth(Growth.Kind.SENDER, text, column + SPELLING_OF + known, note));
        }
        return meant;
    }

    private static boolean isNeeded(DatasetContract contract, Column column) {
        return column.required()
                || List.of(
                                ofSender(contract),
                                contract.overview().time(),
                                contract.series().flatMap(SeriesRules::dateColumn))
                        .contains(Optional.of(column.name()));
    }

    /** The column from the title by which senders are recognised. */
    public static Optional<String> ofSender(DatasetContract contract) {
        return contract.senders().all().stream()
                .flatMap(sender -> sender.mark().stream())
                .map(Sender.Mark::column)
                .filter(contract.reading().fromTitle()::containsKey)
                .findFirst();
    }

    /** The sender whom all tables name. One who is not listed goes by that text, so that two new offices stay apart. */
    public static Optional<String> sender(DatasetContract contract, TableLayout layout) {
        List<String> names = layout.tables().stream()
                .flatMap(table -> ofSender(contract).map(table.titles()::get).stream())
                .map(name -> listed(contract, name).orElse(name))
                .distinct()
                .toList();
        return names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty();
    }

    private static Optional<String> listed(DatasetContract contract, String text) {
        return contract.senders()
                .byMarks(ofSender(contract).stream().toList())
                .apply(List.of(Optional.of(text)))
                .or(() -> contract.senders().all().stream()
                        .filter(sender -> Stream.of(
                                        sender.allNames(),
                                        sender.spellings(),
                                        sender.mark().map(Sender.Mark::text).stream()
                                                .toList())
                                .flatMap(List::stream)
                                .map(HeaderKey::of)
                                .anyMatch(HeaderKey.of(text)::equals))
                        .map(Sender::name)
                        .findFirst());
    }

    /** Long names of organisations begin alike, so their ends are kept. */
    private static String shortened(String name, List<String> taken) {
        if (name.length() <= MAX_NAME_LENGTH) {
            return name;
        }
        String end = "…" + name.substring(name.length() - MAX_NAME_LENGTH).replaceFirst("^\\S* ", "");
        return taken.contains(end) ? end + " " + taken.size() : end;
    }

    /**
     * The edit that adds senders, who are recognised by their names in a column, or spellings of a known one.
     *
     * @param place the column, or the value of a {@link Growth} that reading has found
     */
    public static Edit senders(Attributes now, String place, List<String> names) {
        String[] parts = place.split(SPELLING_OF, 2);
        ArrayNode senders = Json.mapper().createArrayNode();
        now.of(Attribute.SENDERS).to().forEach(sender -> senders.add(sender.<JsonNode>deepCopy()));
        if (parts.length > 1) {
            senders.valueStream()
                    .filter(sender -> sender.path("name").asText().strip().equals(parts[1]))
                    .forEach(sender -> names.forEach(sender.withArrayProperty("spellings")::add));
            return Edit.of("", Attribute.SENDERS, senders);
        }
        for (String name : names) {
            ObjectNode sender = senders.valueStream()
                    .filter(each -> Stream.of("name", "equalTo")
                            .map(key -> HeaderKey.of(each.path(key).asText()))
                            .anyMatch(HeaderKey.of(name)::equals))
                    .map(ObjectNode.class::cast)
                    .findFirst()
                    .orElseGet(
                            () -> senders.addObject().put("name", shortened(name, senders.findValuesAsText("name"))));
            sender.put("column", place).put("equalTo", name).remove("startsWith");
        }
        return Edit.of("", Attribute.SENDERS, senders);
    }
}
