package io.landfall.contract.internal.recording;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.internal.runtime.Resources;
import io.landfall.contract.json.Json;
import io.landfall.contract.reading.Conversion;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The usual units of measure, for runs that come in another one and for the page's formulas. */
public final class Units {
    /**
     * JSON with the units of each quantity. A unit has its spellings (English, Russian, others), its size, and its reading at the
     * quantity's zero. Sizes are the exact definitions, in a base that keeps them finite decimals where there is one.
     */
    public static final String TABLE = Resources.text(Units.class, "units.json");

    private static final JsonNode QUANTITIES = Json.read(TABLE.getBytes(StandardCharsets.UTF_8), JsonNode.class);
    private static final Pattern PUNCTUATION = Pattern.compile("[\\s.·*^-]");

    /** Symbols that mean another unit in another case: mPa is not MPa, and nm is no nautical mile. */
    private static final Pattern CASE_MATTERS = Pattern.compile("[mм]\\p{Lu}\\p{Ll}?|M[VAm]|М[ВАм]|nm");

    private Units() {}

    /** Empty unless the two are different units of one quantity. */
    public static Optional<Conversion> conversion(String from, String to) {
        if (from.isEmpty() || from.equals(to)) {
            return Optional.empty();
        }
        return QUANTITIES
                .valueStream()
                .flatMap(units -> named(units, from)
                        .flatMap(given -> named(units, to)
                                .filter(wanted -> !wanted.equals(given))
                                .map(wanted -> between(given, wanted))))
                .findFirst();
    }

    private static Conversion between(JsonNode from, JsonNode to) {
        BigDecimal factor = from.path(1).decimalValue();
        BigDecimal divisor = to.path(1).decimalValue();
        BigDecimal offset = to.path(2)
                .decimalValue()
                .multiply(divisor)
                .subtract(from.path(2).decimalValue().multiply(factor));
        return new Conversion(factor, offset, divisor);
    }

    /** Another case counts if it leaves one unit: KPA is kPa, but mw may be mW or MW. */
    private static Stream<JsonNode> named(JsonNode units, String spelling) {
        String written = plain(spelling);
        List<JsonNode> found = spelled(units, written::equals);
        if (found.isEmpty() && !CASE_MATTERS.matcher(written).matches()) {
            found = spelled(units, written::equalsIgnoreCase);
        }
        return found.size() == 1 ? found.stream() : Stream.empty();
    }

    private static List<JsonNode> spelled(JsonNode units, Predicate<String> isMeant) {
        return units.valueStream()
                .filter(unit ->
                        Stream.of(plain(unit.path(0).asText()).split("\\|", -1)).anyMatch(isMeant))
                .toList();
    }

    private static String plain(String text) {
        return PUNCTUATION
                .matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceAll("");
    }
}
