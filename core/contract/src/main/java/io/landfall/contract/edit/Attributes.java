package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.schedule.DeliveryRules;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The values that the attributes of a contract have, each as the edit that would set it. */
public final class Attributes {
    private final ContractEditor editor;
    private final DatasetContract contract;
    private final Map<Key, Edit> values = new LinkedHashMap<>();

    private record Key(String column, Attribute attribute) {}

    /** Reads the document of a valid contract. */
    public Attributes(byte[] document) {
        editor = new ContractEditor(document);
        contract = ContractReader.read("contract", document);
        read("", Attribute::isOfDataset, attribute -> value(attribute, editor.root(), Optional.empty()));
        for (int i = 0; i < contract.columns().size(); i++) {
            Column column = contract.columns().get(i);
            JsonNode node = editor.columns().get(i);
            read(column.name(), Attribute::isOfColumn, attribute -> value(attribute, node, Optional.of(column)));
        }
    }

    private void read(String column, Predicate<Attribute> wanted, Function<Attribute, Object> value) {
        Stream.of(Attribute.values())
                .filter(wanted)
                .forEach(attribute ->
                        values.put(new Key(column, attribute), Edit.of(column, attribute, value.apply(attribute))));
    }

    private Object value(Attribute attribute, JsonNode owner, Optional<Column> column) {
        JsonNode option = owner.path(ColumnEdits.OPTIONS).path(attribute.word());
        return switch (attribute) {
            case HEADER -> column.orElseThrow().source();
            case TITLE -> column.map(Column::title).orElse(contract.title());
            case TYPE -> Edit.typeOf(column.orElseThrow());
            case FORMAT -> option.asText();
            case ZONE -> owner.path(ColumnEdits.OPTIONS).path(ColumnEdits.ZONE).asText();
            case REQUIRED -> column.orElseThrow().required();
            case MINIMUM -> limit(column.orElseThrow(), column.orElseThrow().minimum(), option);
            case MAXIMUM -> limit(column.orElseThrow(), column.orElseThrow().maximum(), option);
            case ALLOWED -> column.orElseThrow().allowed();
            case FROM_SENDER -> editor.property(owner, ColumnEdits.FROM_SENDER).asBoolean();
            case UNIT, FORMULA, PHASES, SPIKES, RULES, LIMITS, FIGURES ->
                editor.property(owner, FormulaEdits.property(attribute));
            case REPLACEMENTS -> editor.property(owner, ColumnEdits.REPLACE);
            case KEY ->
                editor.columns()
                        .valueStream()
                        .filter(each -> each.path("primaryKey").asBoolean())
                        .map(ColumnEdits::name)
                        .toList();
            case SAME_KEY -> editor.property(owner, DatasetEdits.PUBLISH).path("sameKey");
            case SERIES -> editor.property(owner, SeriesRules.PROPERTY);
            case FIXED_FORM -> editor.property(owner, FixedForm.PROPERTY);
            case DELIVERY -> editor.property(owner, DatasetEdits.DELIVERY);
            case MONTH -> editor.property(owner, DatasetEdits.PUBLISH).path("month");
            case SUMS, FIRST, LAST, AVERAGED, CATEGORY ->
                editor.property(owner, DatasetEdits.OVERVIEW).path(attribute.word());
            case RECORDING -> RecordingEdits.valueOf(contract);
            case CHANNELS -> RecordingEdits.plots(editor.property(owner, DatasetEdits.REPORT));
            case REPORT_LANGUAGE -> editor.property(owner, DatasetEdits.REPORT).path("language");
            case UNUSUAL -> editor.property(owner, DatasetEdits.UNUSUAL).asText("warn");
            case AFTER -> editor.property(owner, DatasetEdits.AFTER).asText("keep");
            case SENDERS -> editor.property(owner, DatasetEdits.SENDERS);
            case EXPECTED ->
                contract.arrival().deliveries().map(Attributes::expected).orElse(Map.of());
            default -> editor.property(owner, attribute.key().orElseThrow().property());
        };
    }

    private static String limit(Column column, Optional<BigDecimal> limit, JsonNode written) {
        if (limit.isPresent() && column.type() instanceof ColumnType.Date) {
            return LocalDate.ofEpochDay(limit.get().longValue()).toString();
        }
        if (limit.isPresent() && OverviewColumns.numbers(List.of(column)).contains(column)) {
            return limit.get().stripTrailingZeros().toPlainString();
        }
        return written.asText();
    }

    private static Map<String, String> expected(DeliveryRules rules) {
        return Map.of(
                "every",
                rules.every().name().toLowerCase(Locale.ROOT).replaceFirst("s$", ""),
                "days",
                Integer.toString(rules.latency()),
                "time",
                rules.by().toString(),
                "zone",
                rules.zone().getId());
    }

    public DatasetContract contract() {
        return contract;
    }

    public Edit of(Attribute attribute) {
        return of("", attribute);
    }

    /** An attribute of a column; it has no value if there is no such column. */
    public Edit of(String column, Attribute attribute) {
        return values.getOrDefault(new Key(column, attribute), new Edit(column, attribute, MissingNode.getInstance()));
    }

    public Edit adding(String column, Attribute attribute, List<String> texts) {
        return Edit.of(
                column,
                attribute,
                Stream.concat(of(column, attribute).texts().stream(), texts.stream())
                        .toList());
    }

    /** The edits that lead here from an earlier contract. */
    public List<Edit> since(Attributes earlier) {
        Stream<Edit> dropped = earlier.contract.columns().stream()
                .map(Column::name)
                .filter(name -> of(name, Attribute.HEADER).isUnset())
                .map(name -> Edit.of(name, Attribute.HEADER, ""));
        return Stream.concat(
                        dropped,
                        values.values().stream()
                                .filter(now -> {
                                    Edit before = earlier.of(now.column(), now.set());
                                    boolean isDefaultTitle = now.set() == Attribute.TITLE
                                            && before.isUnset()
                                            && now.to()
                                                    .equals(of(now.column(), Attribute.HEADER)
                                                            .to());
                                    return !now.equals(before)
                                            && !(now.isUnset() && before.isUnset())
                                            && !isDefaultTitle;
                                })
                                .map(now -> now.to().isMissingNode() ? Edit.of(now.column(), now.set(), "") : now))
                .toList();
    }
}
