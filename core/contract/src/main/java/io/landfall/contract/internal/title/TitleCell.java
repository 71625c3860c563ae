package io.landfall.contract.internal.title;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a value stands above the header ({@code landfall.fromTitle}). Each text may be empty. Without any, it is the only cell
 * that has no label, or the date of the title.
 *
 * @param after the words in front of it, in its cell or in the cell to the left
 * @param before the words behind it in its cell
 * @param below words of the line above it
 * @param above words of the line below it
 */
public record TitleCell(String after, String before, String below, String above) {
    public static final String PROPERTY = "landfall.fromTitle";
    public static final TitleCell ALONE = between("", "");

    public static TitleCell between(String after, String before) {
        return new TitleCell(after, before, "", "");
    }

    public static TitleCell of(JsonNode value) {
        return new TitleCell(
                value.isTextual() ? value.asText() : value.path("after").asText(),
                value.path("before").asText(),
                value.path("below").asText(),
                value.path("above").asText());
    }

    /** The shortest value of the property: true, a label, or a map. */
    public Object written() {
        Map<String, String> parts =
                new TreeMap<>(Map.of("after", after, "before", before, "below", below, "above", above));
        parts.values().removeIf(String::isEmpty);
        if (parts.isEmpty()) {
            return true;
        }
        return equals(between(after, "")) ? after : parts;
    }

    /** Such as "Branch …". */
    public String shown() {
        return Stream.of(below, (after + " … " + before).strip(), above)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" / "));
    }
}
