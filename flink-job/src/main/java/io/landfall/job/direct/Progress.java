package io.landfall.job.direct;

/** Follows the work of a {@link DirectJob}. Any thread may call it. */
public interface Progress {
    /** For work that no one watches. */
    Progress NONE = new Progress() {
        @Override
        public void begin(int files, long bytes) {}

        @Override
        public void advance(long bytes) {}
    };

    /** Files of so many bytes are going to be landed and stored. */
    void begin(int files, long bytes);

    /** Files of so many bytes have landed, or are stored. So each byte comes twice. */
    void advance(long bytes);
}
