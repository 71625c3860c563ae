package io.landfall.bot.state.file;

import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.ledger.RowCounts;
import java.util.List;
import java.util.Locale;

/** The state of a generation as people see it: its {@link FileStatus} in more detail, or where it is before it has one. */
public enum ShownState {
    WORKING,
    /** For something other than an answer or a proposed contract. */
    WAITING,
    PROPOSED,
    /** It no longer waits, or went on as another generation. */
    ENDED,
    ASKING,
    STORED,
    /** With rejected rows. */
    PARTLY,
    /** Without a stored row. */
    EMPTY,
    UNPUBLISHED,
    DOUBTED,
    UNUSUAL,
    FAILED,
    DUPLICATE,
    COPY_OF_WITHDRAWN,
    RENAMED,
    REPLACED,
    LEFT_OUT,
    WITHDRAWN,
    EXPIRED,
    CORRECTED;

    public static ShownState of(FileState state) {
        if (state.waitEnd().isPresent() || (state.wentOn() && !state.is(FileStatus.WITHDRAWN))) {
            return ENDED;
        }
        if (state.waitsFor().isPresent()) {
            return state.waitsForProposal() ? PROPOSED : WAITING;
        }
        return state.status()
                .map(status -> switch (status) {
                    case COUNTS ->
                        state.gaps().isEmpty() ? counting(state.rows().orElse(RowCounts.NONE)) : UNPUBLISHED;
                    case AMBER -> state.doubt().isPresent() ? DOUBTED : UNUSUAL;
                    case WAITS -> ASKING;
                    case FAILED -> FAILED;
                    case COPY -> DUPLICATE;
                    case COPY_OF_WITHDRAWN -> COPY_OF_WITHDRAWN;
                    case RENAMED -> RENAMED;
                    case REPLACED -> REPLACED;
                    case LEFT_OUT -> LEFT_OUT;
                    case WITHDRAWN -> WITHDRAWN;
                    case EXPIRED -> EXPIRED;
                    case CORRECTION -> CORRECTED;
                })
                .orElse(WORKING);
    }

    /** Of a file that counts with these rows. */
    public static ShownState counting(RowCounts rows) {
        return rows.stored() == 0 ? EMPTY : rows.quarantined() == 0 ? STORED : PARTLY;
    }

    public boolean is(ShownState... any) {
        return List.of(any).contains(this);
    }

    /** Its name in styles, in the keys of texts, and in stored receipts. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
