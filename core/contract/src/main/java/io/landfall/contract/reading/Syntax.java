package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import java.util.List;

/**
 * How the bytes of a table become cells.
 *
 * @param signs of text: the delimiter, then the quote and the escape character if there are any; of JSON lines: the line end, if
 *     it has no line feed; of DBF: the charset
 * @param cuts of aligned text: the character at which each field after the first begins, from 0; of a part of a sheet: its first and last line
 * @param place of JSON and XML: the path to the rows, empty for the top; of a workbook: the name of the sheet
 * @param names of JSON: the name for the keys, or the names for the values of each array; of named lines: all names; of a
 *     ruler: a sign that serves as its bar
 * @param transposedFrom of a text or a sheet: from this line on, its columns are read as lines; 0 if they are not
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Syntax(
        Kind kind,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String signs,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> cuts,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String place,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> names,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int transposedFrom) {
    public Syntax {
        cuts = List.copyOf(cuts);
        names = List.copyOf(names);
    }

    /** Not transposed. */
    public Syntax(Kind kind, String signs, List<Integer> cuts, String place, List<String> names) {
        this(kind, signs, cuts, place, names, 0);
    }

    public Syntax transposed(int from) {
        return new Syntax(kind, signs, cuts, place, names, from);
    }

    /** The grammars. */
    public enum Kind {
        /** RFC 4180. */
        DELIMITED,
        /** A record a line; quotes count only around a whole field, with or without spaces. */
        LOOSE_QUOTES,
        /** Likewise, and a spreadsheet has put each whole line in quotes. */
        QUOTED_LINES,
        /** Fields at fixed places. */
        ALIGNED,
        /** Any number of spaces between fields. */
        SPACES,
        /** Records that name their fields. */
        RECORDS,
        /** A JSON object with a key for each row. */
        KEYED,
        /** A JSON object for each column, with the numbers of the rows as keys. */
        KEYED_COLUMNS,
        /** A JSON array for each row. */
        ARRAYS,
        /** Likewise, and the first array has the names. */
        HEADED_ARRAYS,
        /** The cells of a sheet. */
        SHEET,
        /** Fields between the crossings of a ruler, with or without bars. */
        RULED,
        /** Like {@link #LOOSE_QUOTES}, with tabs or any other white space around the quotes. */
        PADDED_QUOTES,
        /**
         * A line {@code Name: value} or {@code Name=value} for each field. The cuts are the first and the last line of the records, and the
         * place has the lines that begin or end each record.
         */
        NAMED_LINES
    }

    public static Syntax ofText(Kind kind, String signs) {
        return new Syntax(kind, signs, List.of(), "", List.of());
    }

    /** Records that name their fields. */
    public static Syntax ofRecords(String place) {
        return ofRecords(Kind.RECORDS, place, List.of());
    }

    public static Syntax ofRecords(Kind kind, String place, List<String> names) {
        return new Syntax(kind, "", List.of(), place, names);
    }

    /** What a contract declares for text. */
    public static Syntax of(CsvDialect dialect) {
        String signs = "" + dialect.delimiter() + dialect.quote() + dialect.escape();
        int end = dialect.escape() != CsvDialect.NONE ? 3 : dialect.quote() != CsvDialect.NONE ? 2 : 1;
        return ofText(Kind.DELIMITED, signs.substring(0, end));
    }

    /** The name of the sheet; empty for other tables. */
    public String sheet() {
        return kind == Kind.SHEET ? place : "";
    }

    /** The delimiter, or {@link CsvDialect#NONE}. */
    public char delimiter() {
        return sign(0);
    }

    /** The quote, or {@link CsvDialect#NONE}. */
    public char quote() {
        return sign(1);
    }

    /** The escape character, or {@link CsvDialect#NONE}. */
    public char escape() {
        return sign(2);
    }

    private char sign(int index) {
        return index < signs.length() ? signs.charAt(index) : CsvDialect.NONE;
    }

    /** Whether the text is rewritten as CSV in UTF-8 before it is parsed. */
    public boolean needsRewriting() {
        return kind == Kind.LOOSE_QUOTES
                || kind == Kind.QUOTED_LINES
                || kind == Kind.ALIGNED
                || kind == Kind.SPACES
                || kind == Kind.RULED
                || kind == Kind.PADDED_QUOTES
                || kind == Kind.NAMED_LINES
                || transposedFrom > 0;
    }

    /** For people; empty if there is nothing to say. */
    public Message inWords() {
        return switch (kind) {
            case DELIMITED -> delimiterInWords();
            case LOOSE_QUOTES, QUOTED_LINES, PADDED_QUOTES ->
                Message.of("layout.loose-quotes").with("delimiter", delimiterInWords());
            case ALIGNED, SPACES, RULED -> Message.of("layout.spaces");
            case NAMED_LINES -> Message.of("layout.named-lines");
            case RECORDS ->
                place.isEmpty() ? Message.NONE : Message.of("layout.place").with("place", place);
            case SHEET ->
                place.isEmpty() ? Message.NONE : Message.of("layout.sheet").with("sheet", place);
            case KEYED, KEYED_COLUMNS -> Message.of("layout.keyed");
            case ARRAYS, HEADED_ARRAYS -> Message.of("layout.arrays");
        };
    }

    private Message delimiterInWords() {
        return switch (delimiter()) {
            case ',' -> Message.of("layout.commas");
            case ';' -> Message.of("layout.semicolons");
            case '\t' -> Message.of("layout.tabs");
            default -> Message.of("layout.delimiter").with("sign", delimiter());
        };
    }
}
