package io.landfall.contract.internal.sheet;

import io.landfall.contract.edit.Edit;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.util.List;
import java.util.Optional;

/**
 * A text or a workbook as Landfall reads it. All texts are external input.
 *
 * @param sheets the sheets of a workbook, or the tables in a zip; a single text has one with an empty name
 * @param marks those in force, saved or not
 * @param edits what saves the pointings: the changes of a dataset's contract, or those that follow the changes that a
 *     proposal has
 * @param problems why pointings have no effect
 * @param result empty if the file is refused; with a question, what the recommended answers give
 * @param question what the file would wait for
 * @param refusal why no rows can be read
 */
public record SheetView(
        List<Tab> sheets,
        Window window,
        List<MarkInForce> marks,
        List<Edit> edits,
        List<Message> problems,
        Optional<Result> result,
        Optional<Question> question,
        Optional<Message> refusal) {
    /** JSON without a refusal is read as an empty message. */
    public SheetView {
        refusal = refusal.flatMap(Message::ifAny);
    }

    /** A sheet, and whether rows are read from it. */
    public record Tab(String name, boolean read, boolean hidden) {}

    /**
     * Some lines of one sheet. A file that is no text and no workbook has none.
     *
     * @param charset empty for a workbook
     * @param delimiter as in {@link Pointing.Kind#DELIMITER}; empty for a workbook
     * @param columns for each column of the grid the header of the result's column that it fills; empty if it is not read
     * @param lines in order; empty lines are not listed
     * @param lastLine the last line that can be shown
     * @param partial whether the file is so large that grid and result cover only its first and last lines
     */
    public record Window(
            String sheet,
            String charset,
            String delimiter,
            List<String> columns,
            List<Line> lines,
            long lastLine,
            boolean partial) {}

    /**
     * A row of a sheet, or a record of a text.
     *
     * @param number from 1
     * @param cells from the first column on, shortened; there may be fewer than columns
     * @param styles one for each cell, or none
     * @param indent the outline level plus the indent of its first cell
     */
    public record Line(long number, Role role, List<String> cells, List<Style> styles, int indent, boolean bold) {}

    /** How a workbook shows a cell: as it is written, as a number or time, or as a percentage. */
    public enum Style {
        TEXT,
        VALUE,
        PERCENT
    }

    /** What a line is. */
    public enum Role {
        TITLE,
        HEADER,
        DATA,
        /** Data that breaks a rule of the contract. */
        REJECTED,
        GROUP,
        /** A total or a subtotal. */
        TOTAL,
        LEFT_OUT,
        /** The sheet is not read, or no layout was found. */
        UNREAD
    }

    /**
     * A mark in words.
     *
     * @param id for {@link Pointing.Kind#UNMARK}
     * @param saved whether the contract or the proposal has it already
     */
    public record MarkInForce(String id, Message words, boolean saved) {}

    /**
     * What the whole file gives, before any SQL.
     *
     * @param rows the first valid ones
     * @param stored how many rows are valid
     */
    public record Result(
            List<ResultColumn> columns, List<List<String>> rows, long stored, long rejected, List<Message> notes) {}

    /**
     * A column of the result.
     *
     * @param type as {@link Edit#typeOf} names it, or {@code percent} for fractions that are shown so
     * @param sum of all valid rows, such as {@code -1234.5}; empty if the column has no numbers
     */
    public record ResultColumn(String name, String header, String type, String sum) {}
}
