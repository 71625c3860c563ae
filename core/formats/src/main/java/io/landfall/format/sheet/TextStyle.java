package io.landfall.format.sheet;

/** The part of a cell's style that shows the rank of its row. */
public record TextStyle(boolean bold, int indent) {

    /** Neither bold nor indented. */
    public static final TextStyle PLAIN = new TextStyle(false, 0);
}
