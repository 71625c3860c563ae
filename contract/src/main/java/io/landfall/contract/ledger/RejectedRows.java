package io.landfall.contract.ledger;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import java.util.List;

/**
 * Rejected rows of a sealed file with their fields, for people who correct them.
 *
 * @param file the generation that counts
 * @param columns names of its columns
 * @param rows the first rejected rows
 * @param all how many there are
 */
public record RejectedRows(FileRef file, List<String> columns, List<Row> rows, long all) {
    /** Copies the lists. */
    public RejectedRows {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    /**
     * A rejected row.
     *
     * @param row its number in the file
     * @param reason what is wrong with it
     * @param faulty places of the faulty columns
     * @param texts its fields as they came, by the columns
     * @param coded the reason for any language
     */
    public record Row(long row, String reason, List<Integer> faulty, List<String> texts, Message coded) {
        /** Copies the lists. */
        public Row {
            faulty = List.copyOf(faulty);
            texts = List.copyOf(texts);
            coded = coded.beside(reason);
        }

        /** Takes the English text from the message. */
        public Row(long row, Message reason, List<Integer> faulty, List<String> texts) {
            this(row, reason.english(), faulty, texts, reason);
        }

        /** For programs that write text without codes. */
        public Row(long row, String reason, List<Integer> faulty, List<String> texts) {
            this(row, reason, faulty, texts, Message.NONE);
        }
    }
}
