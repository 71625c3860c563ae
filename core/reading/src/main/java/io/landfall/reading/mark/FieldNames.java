package io.landfall.reading.mark;

import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How marks name the fields of a table; see {@link LinePattern}.
 *
 * @param places for each field the number by which it is known without a name, from 0
 */
public record FieldNames(Frame frame, List<Integer> places) {
    private static final Pattern NUMBERED = Pattern.compile("(.*?) ?\\[([1-9]\\d{0,4})]");

    public static FieldNames of(Frame frame) {
        return new FieldNames(
                frame, IntStream.range(0, frame.names().size()).boxed().toList());
    }

    public String name(int field) {
        String name = frame.header().isEmpty() || field >= frame.names().size()
                ? ""
                : frame.names().get(field);
        if (name.isEmpty()) {
            return "[" + ((field < places.size() ? places.get(field) : field) + 1) + "]";
        }
        int nth = fields(name).indexOf(field) + 1;
        return nth > 1 || NUMBERED.matcher(name).matches() ? name + " [" + nth + "]" : name;
    }

    /** The field of a name, or -1. */
    public int field(String name) {
        Matcher numbered = NUMBERED.matcher(name);
        String header = numbered.matches() ? numbered.group(1) : name;
        int index = numbered.matches() ? Integer.parseInt(numbered.group(2)) - 1 : 0;
        if (header.isEmpty()) {
            return places.indexOf(index);
        }
        List<Integer> fields = fields(header);
        return index < fields.size() ? fields.get(index) : -1;
    }

    private List<Integer> fields(String header) {
        List<String> joined = Frame.of(frame.header(), 0, frame.header().size()).names();
        return Stream.<UnaryOperator<String>>of(HeaderKey::of, Wording::general)
                .flatMap(key -> Stream.of(frame.names(), joined, frame.ownNames())
                        .map(names -> IntStream.range(0, names.size())
                                .filter(field -> key.apply(names.get(field)).equals(key.apply(header)))
                                .boxed()
                                .toList()))
                .filter(fields -> !fields.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
