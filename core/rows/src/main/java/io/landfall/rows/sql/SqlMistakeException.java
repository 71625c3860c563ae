package io.landfall.rows.sql;

import io.landfall.rows.sql.SqlAnswer.Mistake;

/** The SQL of a contract can't be carried out. */
final class SqlMistakeException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Mistake mistake;

    SqlMistakeException(Mistake mistake) {
        super(mistake.toString());
        this.mistake = mistake;
    }

    Mistake mistake() {
        return mistake;
    }
}
