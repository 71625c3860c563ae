package io.landfall.drafting.sample;

/**
 * How much of each file a draft reads. It always reads the header.
 *
 * @param bytes of text, or of the cells of other formats
 * @param cells so many values are all examined; of the others, those of a new shape
 */
public record SampleSize(int bytes, int cells) {
    /** All rows. */
    public static final SampleSize ALL = new SampleSize(Integer.MAX_VALUE, 1_000_000);

    /** What is read of a file that is compared with its neighbour. */
    static final SampleSize COMPARED = new SampleSize(8 << 20, 0);

    private static final int FOLDER_BYTES = 4 << 20;
    private static final int MIN_BYTES = 8 << 10;
    private static final int FOLDER_CELLS = 60_000;

    /** The files of a folder share a fixed amount, so that a draft of many takes little longer than one of few. */
    public static SampleSize amongFiles(int files) {
        return files < 2 ? ALL : new SampleSize(Math.max(MIN_BYTES, FOLDER_BYTES / files), 1 + FOLDER_CELLS / files);
    }

    SampleSize amongSheets(int sheets) {
        return isAll() ? this : new SampleSize(Math.max(MIN_BYTES, bytes / sheets), cells);
    }

    boolean isAll() {
        return bytes == Integer.MAX_VALUE;
    }
}
