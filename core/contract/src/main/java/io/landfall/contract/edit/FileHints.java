package io.landfall.contract.edit;

import io.landfall.contract.message.Message;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds in the messages about a file what a change of its contract would end. */
public final class FileHints {
    private static final Pattern NUMBER = Pattern.compile("[-+−]?\\d[\\d\\h.,']*?(?:[.,](\\d+))?");
    private static final int MIN_SCALE = 3;
    private static final int MAX_SCALE = 6;

    private FileHints() {}

    /** The headers that the contract does not name, as the messages have them: long ones are shortened. */
    public static List<String> unknownColumns(List<Message> messages) {
        return all(messages)
                .filter(message -> List.of("note.unknown-columns", "file.unexpected-columns")
                        .contains(message.code()))
                .flatMap(FileHints::all)
                .filter(message -> message.code().equals("common.text"))
                .map(Message::english)
                .filter(quoted -> quoted.matches("'.+'"))
                .map(quoted -> quoted.substring(1, quoted.length() - 1))
                .distinct()
                .toList();
    }

    /** A type that holds the numbers which were rejected for their digits, by the column as the messages call it. */
    public static Map<String, String> widerTypes(List<Message> reasons) {
        Map<String, Integer> scales = new TreeMap<>();
        all(reasons)
                .filter(reason -> List.of("row.integer", "row.decimal").contains(reason.code()))
                .forEach(reason -> {
                    Matcher number =
                            NUMBER.matcher(String.valueOf(reason.values().get("value")));
                    if (number.matches()) {
                        int declared = Integer.parseInt(
                                reason.values().getOrDefault("scale", 0).toString());
                        int found =
                                number.group(1) == null ? 0 : number.group(1).length();
                        scales.merge(
                                String.valueOf(reason.values().get("column")),
                                found > declared ? Math.max(MIN_SCALE, found) : Integer.MAX_VALUE,
                                Math::max);
                    }
                });
        Map<String, String> types = new TreeMap<>();
        scales.forEach(
                (column, scale) -> types.put(column, scale > MAX_SCALE ? "number" : "decimal(18," + scale + ")"));
        return types;
    }

    /** The dataset that a file outside of all datasets seems to belong to, by what it waits for. */
    public static Optional<String> likelyDataset(Message waitsFor) {
        return all(waitsFor)
                .filter(message -> List.of(
                                "wait.folder",
                                "wait.named-folder",
                                "wait.same-columns",
                                "draft.similar",
                                "draft.same-columns")
                        .contains(message.code()))
                .map(message -> String.valueOf(message.values().get("dataset")))
                .findFirst();
    }

    private static Stream<Message> all(Object value) {
        if (value instanceof Message message) {
            return Stream.concat(Stream.of(message), all(message.values().values()));
        }
        return value instanceof Collection<?> items ? items.stream().flatMap(FileHints::all) : Stream.empty();
    }
}
