package io.landfall.job.direct;

/** Follows the work of a {@link DirectJob}. Any thread may call it. */
public interface Progress {
    /** Files of so many bytes are going to be landed and stored. */
    void begin(int files, long bytes);

    /** Files of so many bytes have landed, or are stored. So each byte comes twice. */
    void advance(long bytes);
}
