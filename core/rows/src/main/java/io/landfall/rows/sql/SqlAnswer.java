package io.landfall.rows.sql;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaPreview;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.formula.Formulas;
import java.util.List;

/**
 * What came of a {@link SqlRequest}. Rows lie beside it: {@link SqlProcess#result} and {@link SqlProcess#REJECTED}.
 *
 * @param mistakes why nothing came of it; empty if all is well
 * @param problems columns of the view {@code checks} that are true
 * @param warnings what the view {@code warnings} says, in a line for each rule
 * @param stored the results
 */
public record SqlAnswer(List<Mistake> mistakes, List<Message> problems, List<Message> warnings, List<Stored> stored) {
    static SqlAnswer of(Mistake mistake) {
        return new SqlAnswer(List.of(mistake), List.of(), List.of(), List.of());
    }

    /**
     * A result.
     *
     * @param index of its file
     * @param columns as in {@link SqlViews.Written}
     * @param rows how many it has of each range
     */
    record Stored(int index, List<String> columns, List<Long> rows) {}

    /**
     * A mistake in the SQL.
     *
     * @param path of the value in the contract that has it; {@value #FILE} if it stands in the file beside the contract
     * @param line from 1; 0 if the place is unknown
     * @param column from 1
     * @param message what is wrong
     */
    public record Mistake(String path, int line, int column, Message message) {
        /** Path of mistakes in the file beside the contract. */
        public static final String FILE = "sql";

        /** Shortens the message, which may quote anything. */
        public Mistake {
            message = message.shortened();
        }

        /** A mistake of which no place is known. */
        static Mistake general(Message message) {
            return new Mistake(FILE, 0, 0, message);
        }

        /** A mistake in a formula; the title of its column stands for the path. */
        static Mistake of(FormulaPreview.Mistake found, FormulaNames names) {
            Message placed = Message.of("formula.at")
                    .with("formula", found.formula())
                    .with("position", found.offset() + 1)
                    .with("message", found.message());
            return new Mistake(path(found.subject(), names), 0, 0, found.length() == 0 ? found.message() : placed);
        }

        private static String path(String subject, FormulaNames names) {
            if (subject.startsWith(Formulas.RULE)) {
                return Rule.PROPERTY;
            }
            return subject.equals(Limit.PROPERTY) ? subject : FormulaText.bracketed(names.spelling(subject));
        }

        String file(String dataset) {
            return dataset + (path.equals(FILE) ? ContractReader.SQL_SUFFIX : ContractReader.SUFFIX);
        }

        Message withPlace() {
            if (!path.equals(FILE)) {
                return Message.of("common.about").with("subject", path).with("message", message);
            }
            Message place = Message.of("common.place").with("line", line).with("column", column);
            return line == 0
                    ? message
                    : Message.of("common.about").with("subject", place).with("message", message);
        }

        @Override
        public String toString() {
            return withPlace().english();
        }
    }

    /**
     * A line of {@link SqlProcess#REJECTED}, which are sorted by row.
     *
     * @param row number of the row in the file
     * @param column whose value is wrong; empty if no single one is
     */
    record Rejected(long row, String rule, String message, String column) {}
}
