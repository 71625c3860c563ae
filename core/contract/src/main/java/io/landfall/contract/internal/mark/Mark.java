package io.landfall.contract.internal.mark;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.json.Json;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a person said about the layout of a dataset's files: an item of {@code landfall.marks}. It names content, not places.
 *
 * @param value a charset, a delimiter, or the name of a sheet
 * @param title a cell at the top of the sheet, or just above the header, that distinguishes it from others
 * @param names of a header: all; of columns: the first and the last; of a transposed table: the labels of its lines; of the start or
 *     end of the rows: the labels of the lines beyond it
 * @param rows the lines of a header, or the levels of groups whose lines look the same; 0 means 1
 * @param nth which of several equal headers; 0 means 1
 * @param level of a group; 0 means 1
 * @param sums the columns in which subtotals or groups have the sums of their rows
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Mark(
        Kind mark,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String value,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String title,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> names,
        int rows,
        int nth,
        Optional<LinePattern> like,
        int level,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> sums) {
    public static final String PROPERTY = "landfall.marks";

    /** The most characters of a text in a mark. */
    public static final int MAX_TEXT = 250;

    /** The value of a group whose first name stands above the header, which each further group repeats. */
    public static final String ABOVE_HEADER = "above-header";

    public Mark {
        names = List.copyOf(names);
        sums = List.copyOf(sums);
    }

    /** What is marked. */
    public enum Kind {
        READ_SHEET,
        ONLY_SHEET,
        LEAVE_SHEET,
        CHARSET,
        DELIMITER,
        TRANSPOSED,
        HEADER,
        NO_HEADER,
        COLUMNS,
        ROWS_AFTER,
        ROWS_BEFORE,
        SUBTOTAL,
        GROUP,
        NO_DATA,
        DATA;

        /** Its name in contracts. */
        @JsonValue
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public List<Mark> among(List<Mark> marks) {
            return marks.stream().filter(each -> each.mark == this).toList();
        }

        /** Whether it says what all lines of a pattern are. */
        public boolean isOfLines() {
            return compareTo(SUBTOTAL) >= 0;
        }
    }

    /** Of a sheet, a charset or a delimiter. */
    public static Mark ofValue(Kind kind, String value, String title) {
        return new Mark(kind, value, title, List.of(), 0, 0, Optional.empty(), 0, List.of());
    }

    public static Mark ofHeader(List<String> names, int rows, int nth, String title) {
        return new Mark(Kind.HEADER, "", title, names, rows, nth, Optional.empty(), 0, List.of());
    }

    public static Mark ofColumns(String first, String last) {
        return new Mark(Kind.COLUMNS, "", "", List.of(first, last), 0, 0, Optional.empty(), 0, List.of());
    }

    public static Mark ofLines(Kind kind, LinePattern like) {
        return new Mark(kind, "", "", List.of(), 0, 0, Optional.of(like), 0, List.of());
    }

    /** The same group at some levels. */
    public Mark atLevels(int first, int count) {
        return new Mark(mark, value, title, names, count > 1 ? count : 0, nth, like, first, sums);
    }

    public Mark withValue(String other) {
        return new Mark(mark, other, title, names, rows, nth, like, level, sums);
    }

    public Mark withNames(List<String> others) {
        return new Mark(mark, value, title, others, rows, nth, like, level, sums);
    }

    public Mark withSums(List<String> columns) {
        return new Mark(mark, value, title, names, rows, nth, like, level, columns);
    }

    /** Equal for marks of the same content. */
    public String id() {
        return mark.word() + "-"
                + Integer.toHexString(Json.text(mark.isOfLines() ? like : this).hashCode());
    }

    /** Whether it has what its kind needs. */
    public boolean hasContent() {
        return switch (mark) {
            case READ_SHEET, ONLY_SHEET, LEAVE_SHEET -> !value.isEmpty() || !title.isEmpty();
            case CHARSET ->
                value.matches("[A-Za-z0-9][\\w.:+-]*")
                        && Charset.isSupported(value)
                        && keepsAscii(Charset.forName(value));
            case DELIMITER -> value.matches("spaces|aligned|ruled|[\\p{Punct}\t&&[^\"]]");
            case HEADER -> !names.isEmpty();
            case TRANSPOSED -> names.size() > 1;
            case COLUMNS -> names.size() == 2;
            case NO_HEADER, ROWS_AFTER, ROWS_BEFORE -> true;
            case SUBTOTAL, GROUP, NO_DATA, DATA -> like.isPresent();
        };
    }

    /** Texts are split as bytes. */
    private static boolean keepsAscii(Charset charset) {
        return charset.name().matches("UTF-(8|16.*)")
                || (charset.canEncode()
                        && charset.newEncoder().maxBytesPerChar() == 1
                        && ",".getBytes(charset)[0] == ',');
    }

    /**
     * Reads the value of the property.
     *
     * @throws java.io.UncheckedIOException if it is no list of marks
     */
    public static List<Mark> listOf(JsonNode value) {
        return value.valueStream()
                .map(item -> Json.read(item.toString(), Mark.class))
                .toList();
    }
}
