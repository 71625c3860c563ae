package io.landfall.bot.state.file;

import io.landfall.contract.internal.history.FileStatus;
import java.util.Locale;

/** Which files a list shows. Each version that counts or is in doubt is listed, also beside a newer one of its name. */
public enum FileGroup {
    /** All. */
    ALL,
    /** Those that someone should look at, unless they were dismissed. */
    ATTENTION,
    /** Those that are being processed. */
    WORKING,
    /** Those of which rows count. */
    STORED;

    /** The column of {@code landed_file} and {@code file_count} that stands for this list. */
    String column() {
        return "in_" + name().toLowerCase(Locale.ROOT);
    }

    /** Whether it lists a generation, which may be the one that stands for its file. */
    boolean has(FileState state, boolean isNewest) {
        return switch (this) {
            case ALL ->
                isNewest
                        || (state.is(Verdict.Role.EARLIER)
                                && state.is(FileStatus.COUNTS, FileStatus.AMBER, FileStatus.WAITS));
            case ATTENTION ->
                state.is(FileStatus.AMBER)
                        || state.doubt().isPresent()
                        || !state.gaps().isEmpty()
                        || (isNewest && needsRemedy(state));
            case WORKING -> isNewest && !state.over() && state.waitsFor().isEmpty();
            case STORED -> state.countingRows() > 0;
        };
    }

    private static boolean needsRemedy(FileState state) {
        return state.waitsFor().isPresent()
                || state.is(FileStatus.WAITS, FileStatus.COPY_OF_WITHDRAWN)
                || (state.is(FileStatus.FAILED) && !state.isRefused())
                || (state.is(FileStatus.COUNTS)
                        && state.rows()
                                .filter(rows -> rows.quarantined() > 0 || rows.stored() == 0)
                                .isPresent());
    }
}
