package io.landfall.contract.form;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a form's {@code form.yaml} says.
 *
 * @param title title of its reports; may contain placeholders
 * @param fileName what the documents are called in chats and downloads, without the ending; empty: the title
 * @param language of its reports; empty: that of the installation
 * @param columns what the queries call columns that have another name in each dataset
 * @param options what a contract may choose
 * @param formats patterns for numbers and times, by the name of a column alone or with its query
 * @param charts by name
 * @param fields texts that come with a file or are typed, by name
 * @param outbox what the documents are called there
 */
public record FormFile(
        LocalText title,
        LocalText fileName,
        String language,
        Map<String, Role> columns,
        Map<String, Option> options,
        Map<String, String> formats,
        Map<String, ChartFile> charts,
        Map<String, Field> fields,
        @Nullable OutboxName outbox) {

    /** A form without fields. */
    public FormFile(
            LocalText title,
            LocalText fileName,
            String language,
            Map<String, Role> columns,
            Map<String, Option> options,
            Map<String, String> formats,
            Map<String, ChartFile> charts) {
        this(title, fileName, language, columns, options, formats, charts, Map.of(), OutboxName.ID);
    }

    /**
     * A text that a companion gives, or a person types.
     *
     * @param title what the page calls it
     * @param keys what companions may call it, beside its name
     */
    public record Field(LocalText title, List<String> keys) {}

    /** What documents are called in the outbox. */
    public enum OutboxName {
        /** By dataset, days and id. */
        @JsonProperty("id")
        ID,
        /** As in chats and downloads. */
        @JsonProperty("fileName")
        FILE_NAME
    }

    /**
     * A column that a contract names for the form.
     *
     * @param type of its values
     * @param required whether the form needs it; otherwise it has no values
     */
    public record Role(@JsonProperty(required = true) Kind type, boolean required) {}

    /**
     * A choice.
     *
     * @param type of its value
     * @param standard what holds if nothing is chosen
     */
    public record Option(@JsonProperty(required = true) Kind type, String standard) {}

    /** Kinds of columns and options. */
    public enum Kind {
        /** Days or points in time. */
        TIME("a date or timestamp"),
        /** Numbers of any type. */
        NUMBER("a number"),
        /** Text. */
        TEXT("a string"),
        /** Of options only: columns with numbers, separated by commas. */
        CHANNELS("columns with numbers");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /** Its description in messages. */
        public String words() {
            return words;
        }
    }
}
