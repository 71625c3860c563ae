package io.landfall.contract.internal.formula;

import io.landfall.contract.internal.formula.FormulaText.Token;
import io.landfall.contract.message.Message;

/** A mistake in a formula. It gets its place on the way out, from the innermost part that knows one. */
public final class FormulaException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient FormulaPreview.Mistake mistake;

    public FormulaException(Message message) {
        this(new FormulaPreview.Mistake("", "", 0, 0, message));
    }

    private FormulaException(FormulaPreview.Mistake mistake) {
        super(mistake.message().english());
        this.mistake = mistake;
    }

    public FormulaPreview.Mistake mistake() {
        return mistake;
    }

    /** The same at a token, unless it has a place. */
    public FormulaException at(Token token) {
        return mistake.length() > 0 || !mistake.subject().isEmpty()
                ? this
                : new FormulaException(new FormulaPreview.Mistake(
                        "", "", token.start(), token.end() - token.start(), mistake.message()));
    }

    /** The same in the formula of a column, rule or figure, unless it has one. */
    public FormulaException in(String subject, String formula) {
        return mistake.subject().isEmpty()
                ? new FormulaException(new FormulaPreview.Mistake(
                        subject, formula, mistake.offset(), mistake.length(), mistake.message()))
                : this;
    }
}
