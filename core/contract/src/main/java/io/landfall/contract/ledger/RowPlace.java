package io.landfall.contract.ledger;

import io.landfall.contract.message.Message;

/**
 * Where people see a row in their file.
 *
 * @param sheet empty if the file has no sheets
 * @param line the line of a text, or the number of the row on its sheet, from 1
 */
public record RowPlace(String sheet, long line) {
    /** For a list of lines. */
    public Message inWords() {
        return sheet.isEmpty()
                ? Message.text(Long.toString(line))
                : Message.of("correction.on-sheet").with("line", line).with("sheet", sheet);
    }
}
