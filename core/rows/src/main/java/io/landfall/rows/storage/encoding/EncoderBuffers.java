package io.landfall.rows.storage.encoding;

/** Temporary buffers that the columns of a row group share. */
public final class EncoderBuffers {
    private final int[] numbers;
    private int[] present = new int[0];
    private final LittleEndianBuffer page = new LittleEndianBuffer();

    /** Creates buffers for pages of at most {@code rows} rows. */
    public EncoderBuffers(int pageRows) {
        this.numbers = new int[pageRows];
    }

    /** A buffer with one int for each row of a page. */
    int[] numbers() {
        return numbers;
    }

    /** A buffer for a selection of {@code rows} rows. */
    int[] selection(int rows) {
        if (present.length < rows) {
            present = new int[rows];
        }
        return present;
    }

    LittleEndianBuffer page() {
        return page;
    }
}
