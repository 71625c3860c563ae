package io.landfall.report.template;

import io.landfall.contract.message.Message;
import java.util.Optional;

/**
 * A paragraph or cell of a template whose text can be changed.
 *
 * @param place where a person finds it
 * @param row equal for the texts of one row of a table; empty outside of tables
 * @param isEdge whether it is in a header, footer or footnote
 */
public record TemplateText(Message place, Optional<Object> row, boolean isEdge, String text, Editor editor) {

    /** Replaces characters. Replace the last ones first, so that the others keep their indexes. */
    @FunctionalInterface
    public interface Editor {
        void replace(int start, int end, String value);
    }
}
