package io.landfall.contract.internal.columns;

import io.landfall.contract.json.Json;
import io.landfall.contract.reading.Question;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An answer about changed columns: what each unknown header is. It goes by headers, so it fits every file that has them. */
public record ColumnChoices(List<Header> headers) {
    /** The header is a column that the dataset gets. */
    public static final String ADD = "+";

    /** The header is left out of all files. */
    public static final String LEAVE_OUT = "-";

    /** The answer that has no matches, and asks for a question about each column. */
    public static final String EACH_ALONE = "each";

    public ColumnChoices {
        headers = List.copyOf(headers);
    }

    /**
     * The choice for one header.
     *
     * @param column the name of a column, {@link #ADD} or {@link #LEAVE_OUT}
     */
    public record Header(String header, String column) {
        /** Whether it is another name of a column. */
        public boolean renames() {
            return !column.equals(ADD) && !column.equals(LEAVE_OUT);
        }
    }

    /** Whether a question is about all changed columns of a file. */
    public static boolean areAskedBy(Question question) {
        return question.kind() == Question.Kind.COLUMN && question.subject().isEmpty();
    }

    /** The recommended answer, if the question is about changed columns. */
    public static Optional<ColumnChoices> proposedBy(Question question) {
        return areAskedBy(question) ? parse(question.choices().get(0).value()) : Optional.empty();
    }

    /** Reads a list in JSON, or a {@link #value}; empty if the text is neither. */
    public static Optional<ColumnChoices> parse(String value) {
        try {
            Header[] headers = Json.read(value.substring(Math.max(0, value.indexOf('['))), Header[].class);
            return headers != null && Stream.of(headers).allMatch(Objects::nonNull)
                    ? Optional.of(new ColumnChoices(List.of(headers)))
                    : Optional.empty();
        } catch (UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** The value of a choice. Commands carry only its beginning, so it begins with a word that differs for each choice. */
    public String value(String word) {
        return word + " " + Json.text(headers);
    }

    /** The headers that it is about. */
    public Set<String> named() {
        return headers.stream().map(Header::header).collect(Collectors.toSet());
    }

    /** Those that are other names of columns. */
    public List<Header> renames() {
        return headers.stream().filter(Header::renames).toList();
    }
}
