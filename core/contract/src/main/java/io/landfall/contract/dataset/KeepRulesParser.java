package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.time.Duration;
import java.util.Optional;

/** Parses {@code landfall.keep}; the schema has checked the form of its values. */
final class KeepRulesParser {
    private static final long MEGABYTE = 1L << 20;

    private KeepRulesParser() {}

    static KeepRules read(ContractDocument document, JsonPointer keep) {
        return new KeepRules(
                days(document, keep.appendProperty("rows")),
                days(document, keep.appendProperty("rawCopies")),
                days(document, keep.appendProperty("rejects")),
                bytes(document, keep.appendProperty("atMost")));
    }

    static Optional<Duration> days(ContractDocument document, JsonPointer place) {
        return document.text(place)
                .filter(text -> text.matches("\\d{1,5} ?d"))
                .map(text -> Duration.ofDays(number(text)));
    }

    /** An amount of space. */
    static Optional<Long> bytes(ContractDocument document, JsonPointer place) {
        return document.text(place)
                .filter(text -> text.matches("\\d{1,6} ?[MGT]B"))
                .map(KeepRulesParser::bytes);
    }

    private static long bytes(String text) {
        return number(text)
                * switch (text.charAt(text.length() - 2)) {
                    case 'M' -> MEGABYTE;
                    case 'G' -> MEGABYTE << 10;
                    default -> MEGABYTE << 20;
                };
    }

    private static long number(String text) {
        return Long.parseLong(text.replaceAll("\\D", ""));
    }
}
