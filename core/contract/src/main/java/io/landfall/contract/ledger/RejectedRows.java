package io.landfall.contract.ledger;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/**
 * Rejected rows of a sealed file with their fields, for people who correct them.
 *
 * @param file the generation that counts
 * @param columns names of its columns
 * @param rows the first rejected rows
 * @param all how many there are
 * @param overview empty from the job of an older release
 */
public record RejectedRows(
        FileRef file, List<String> columns, List<Row> rows, long all, Optional<RejectOverview> overview) {
    public RejectedRows {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    /** Without an overview. */
    public RejectedRows(FileRef file, List<String> columns, List<Row> rows, long all) {
        this(file, columns, rows, all, Optional.empty());
    }

    /**
     * A rejected row.
     *
     * @param row its number among the rows of the file, by which a correction names it
     * @param line where it begins in the file, which is what people are shown; empty from the job of an older release
     * @param reason what is wrong with it
     * @param faulty places of the faulty columns
     * @param texts its fields as they came, by the columns
     * @param coded the reason for any language
     */
    public record Row(
            long row, Optional<Long> line, String reason, List<Integer> faulty, List<String> texts, Message coded) {
        public Row {
            faulty = List.copyOf(faulty);
            texts = List.copyOf(texts);
            coded = coded.isEmpty() ? Message.uncodedFaults(reason) : coded.beside(reason);
        }

        /** Takes the English text from the message. */
        public Row(long row, long line, Message reason, List<Integer> faulty, List<String> texts) {
            this(row, Optional.of(line), reason.english(), faulty, texts, reason);
        }

        /** For programs that write text without codes. */
        public Row(long row, String reason, List<Integer> faulty, List<String> texts) {
            this(row, Optional.empty(), reason, faulty, texts, Message.NONE);
        }
    }
}
