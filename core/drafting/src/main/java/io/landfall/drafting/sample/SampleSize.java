package io.landfall.drafting.sample;

/**
 * How much of each file a draft reads. It always reads the header.
 *
 * @param bytes of text, or of the cells of other formats
 * @param cells so many values are all examined; of the others, those of a new shape
 * @param wholeBytes if all bytes are read, a longer text is examined as a {@link ShortText}
 * @param firstCells that has at least so many cells of the start
 */
public record SampleSize(int bytes, int cells, long wholeBytes, int firstCells) {
    /** All rows count. */
    public static final SampleSize ALL = new SampleSize(Integer.MAX_VALUE, 1_000_000, 4 << 20, 20_000);

    /** If the files of a draft have more bytes together, shorter texts are not examined whole either. */
    private static final long MAX_WHOLE_BYTES = 8 << 20;

    private static final long WHOLE_BYTES_AMONG_MANY = 512 << 10;

    /** What is read of a file that is compared with its neighbour. */
    static final SampleSize COMPARED = new SampleSize(8 << 20, 0);

    private static final int FOLDER_BYTES = 4 << 20;
    private static final int MIN_BYTES = 8 << 10;
    private static final int FOLDER_CELLS = 60_000;

    /** The files of a folder share a fixed amount, so that a draft of many takes little longer than one of few. */
    public static SampleSize amongFiles(int files) {
        return files < 2 ? ALL : new SampleSize(Math.max(MIN_BYTES, FOLDER_BYTES / files), 1 + FOLDER_CELLS / files);
    }

    /** All rows count, of files with so many bytes together. */
    public static SampleSize allOf(int files, long bytes) {
        return files < 2 || bytes <= MAX_WHOLE_BYTES
                ? ALL
                : new SampleSize(ALL.bytes, ALL.cells, WHOLE_BYTES_AMONG_MANY, 0);
    }

    private SampleSize(int bytes, int cells) {
        this(bytes, cells, Long.MAX_VALUE, 0);
    }

    /** With as long a start as is examined. */
    SampleSize wider() {
        return new SampleSize(bytes, cells, wholeBytes, cells);
    }

    /** For a text that is read as if there were no others. */
    SampleSize alone() {
        return wholeBytes == WHOLE_BYTES_AMONG_MANY ? new SampleSize(bytes, cells, ALL.wholeBytes, firstCells) : this;
    }

    SampleSize amongSheets(int sheets) {
        return isAll() ? this : new SampleSize(Math.max(MIN_BYTES, bytes / sheets), cells);
    }

    boolean isAll() {
        return bytes == Integer.MAX_VALUE;
    }
}
