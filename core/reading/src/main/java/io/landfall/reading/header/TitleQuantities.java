package io.landfall.reading.header;

import io.landfall.contract.internal.formula.Parameters;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.row.HeaderKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the lines above a header that have a name, a unit and a number in three cells, as testing machines write them. */
final class TitleQuantities {
    private static final Pattern NAME = Pattern.compile("\\p{L}.{0,61}[^:=]");
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+(?:[.,]\\d+)?");

    private TitleQuantities() {}

    private record Quantity(String name, String number, String unit) {}

    /** The values with their units, by name. {@code 19,648} is ambiguous, unless another line shows that commas are decimal. */
    static Map<String, String> in(List<Row> titles) {
        List<Quantity> quantities =
                titles.stream().flatMap(row -> quantity(row).stream()).toList();
        boolean hasDecimalCommas = quantities.stream()
                .map(Quantity::number)
                .anyMatch(number ->
                        number.contains(",") && Parameters.number(number).isPresent());
        Map<String, String> values = new LinkedHashMap<>();
        for (Quantity quantity : quantities) {
            String number = hasDecimalCommas ? quantity.number().replace(',', '.') : quantity.number();
            values.putIfAbsent(quantity.name(), number + " " + quantity.unit());
        }
        return values;
    }

    private static Optional<Quantity> quantity(Row row) {
        List<String> texts = row.texts().stream().map(HeaderKey::tidy).toList();
        if (texts.size() != 3 || !NAME.matcher(texts.get(0)).matches()) {
            return Optional.empty();
        }
        int number = NUMBER.matcher(texts.get(1)).matches() ? 1 : 2;
        return Optional.of(new Quantity(texts.get(0), texts.get(number), texts.get(3 - number)))
                .filter(found -> NUMBER.matcher(found.number()).matches() && Vocabulary.isUnit(found.unit()));
    }
}
