package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Map;
import java.util.Optional;

/**
 * The layout of one entry of a file, or of one sheet.
 *
 * @param entry its number in the container, from 0
 * @param spellings by the names of the columns whose values are not all written as declared
 * @param total the last total row
 * @param sampled whether only head and tail were examined, so that processing must check the rest
 * @param charset empty if it is that of the file's first table
 * @param titles the values from above the header, by the names of their columns; dates in ISO 8601
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Table(
        int entry,
        Syntax syntax,
        Lines lines,
        Fields fields,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Spelling> spellings,
        Optional<Total> total,
        boolean sampled,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String charset,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> titles) {
    public Table {
        spellings = Map.copyOf(spellings);
        titles = Map.copyOf(titles);
    }

    /** A table without values from its title. */
    public Table(
            int entry,
            Syntax syntax,
            Lines lines,
            Fields fields,
            Map<String, Spelling> spellings,
            Optional<Total> total,
            boolean sampled,
            String charset) {
        this(entry, syntax, lines, fields, spellings, total, sampled, charset, Map.of());
    }

    /** A table in the charset of its file. */
    public Table(
            int entry,
            Syntax syntax,
            Lines lines,
            Fields fields,
            Map<String, Spelling> spellings,
            Optional<Total> total,
            boolean sampled) {
        this(entry, syntax, lines, fields, spellings, total, sampled, "");
    }

    /** The same table in a charset of its own. */
    public Table in(String own) {
        return new Table(entry, syntax, lines, fields, spellings, total, sampled, own, titles);
    }

    public Table withFields(Fields others) {
        return new Table(entry, syntax, lines, others, spellings, total, sampled, charset, titles);
    }

    /** The same table after its total was checked. */
    public Table withTotal(Total checked) {
        return new Table(entry, syntax, lines, fields, spellings, Optional.of(checked), sampled, charset, titles);
    }

    public Table withTitles(Map<String, String> values) {
        return new Table(entry, syntax, lines, fields, spellings, total, sampled, charset, values);
    }
}
