package io.landfall.contract.internal.history;

import io.landfall.contract.message.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One atomic step in the history of a dataset. It holds positions of rows, never values of cells.
 *
 * @param number from 1, without a gap
 * @param contract SHA-256 of the contract under which it was decided
 * @param units the ids of the units whose ledger files follow from it. Readers take the change when these are there.
 * @param versions those that are new or differ, as they are afterwards
 * @param before the same as they were, without the new ones
 * @param rows single rows of accepted versions that end or count again
 * @param places the paths that are new or differ
 */
public record Change(
        long number,
        Cause cause,
        String contract,
        List<String> units,
        List<Version> versions,
        List<Version> before,
        List<Rows> rows,
        List<Place> places,
        Effect effect,
        Optional<Closing> closing) {
    public Change {
        units = List.copyOf(units);
        versions = List.copyOf(versions);
        before = List.copyOf(before);
        rows = List.copyOf(rows);
        places = List.copyOf(places);
    }

    /** One that concerns no closed period. */
    public Change(
            long number,
            Cause cause,
            String contract,
            List<String> units,
            List<Version> versions,
            List<Version> before,
            List<Rows> rows,
            List<Place> places,
            Effect effect) {
        this(number, cause, contract, units, versions, before, rows, places, effect, Optional.empty());
    }

    /** What it would have done, if that waits because of a closed period. */
    public Optional<HeldChange> held() {
        return closing.flatMap(news -> news.held().stream().findFirst());
    }

    /**
     * Who made a change, and why.
     *
     * @param id of the unit or command, by which a repetition is recognised
     * @param by the person; empty for Landfall itself
     * @param undoes the number of the change that it takes back, or 0
     */
    public record Cause(Kind kind, String id, Instant at, String by, Message reason, long undoes) {}

    /** What a change comes from. */
    public enum Kind {
        ARRIVAL,
        ANSWER,
        CORRECTION,
        REPROCESSING,
        WITHDRAWAL,
        RESTORATION,
        UNDO,
        CONTRACT,
        EXPIRY,
        ERASURE,
        /** Entries that an earlier release wrote. */
        ADOPTION,
        /** HDFS has lost changes or rows, and the history goes on from what is left. */
        RECOVERY,
        /** Files left the folder or returned. */
        FOLDER,
        /** Doubts were compared again after another change. */
        REVIEW,
        /** A period was closed or reopened, or a held change was left out. Its reason says which. */
        CLOSING
    }

    /**
     * Rows of one version.
     *
     * @param lost ended rows that never count again, since what displaced them has expired
     */
    public record Rows(String version, RowSet ended, RowSet revived, RowSet lost) {}

    /** Whether its kind can be taken back. A later change to the same versions may still prevent it. */
    public boolean canBeUndone() {
        return switch (cause.kind()) {
            case ARRIVAL, ANSWER, CORRECTION, REPROCESSING, WITHDRAWAL, RESTORATION, UNDO, REVIEW ->
                versions.stream().anyMatch(version -> version.status() != Decision.Status.ERASED);
            case CONTRACT -> held().isEmpty();
            case FOLDER -> !effect.equals(Effect.NONE);
            case EXPIRY, ERASURE, ADOPTION, RECOVERY, CLOSING -> false;
        };
    }

    /** The same change with the ledger files that follow from it. */
    public Change withUnits(List<String> ids) {
        return new Change(number, cause, contract, ids, versions, before, rows, places, effect, closing);
    }
}
