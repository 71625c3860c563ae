package io.landfall.history.decision;

import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.rows.cell.CorrectedRow;
import io.landfall.rows.series.By;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Facts about the stored rows of versions, whether they count or not. Values are compared as today's contract types them,
 * without the columns that come from the sender, the sheet or the file's date, unless those are part of the key.
 */
public interface VersionRows {
    /**
     * The pairs between a version and another.
     *
     * @param other the id of the other version
     * @param equal those of {@code mine} whose pair has the same values
     * @param dated whether any of {@code mine} has a date
     */
    record Shared(String other, RowSet mine, RowSet theirs, RowSet equal, boolean dated) {}

    /** Some rows of a version. The set may have numbers that no stored row has, as {@link RowSet#ALL} does. */
    record Selection(Version version, RowSet rows) {}

    /**
     * Finds the other versions that share rows with one, among those of the state and those that are arriving. By {@link
     * By#LABELS}, a marked correction or original needs only an identity in common, and no pair.
     *
     * @param among gives the version of an id if it is wanted. Its stored rows are the ones to compare.
     * @param limit the search may stop after so many, the latest arrivals first
     */
    List<Shared> find(Version version, By by, Function<String, Optional<Version>> among, int limit) throws IOException;

    /**
     * Where too many versions share identities with one to compare them all: the pairs with the one that seems to share the most, if any.
     * The version's comparison is then noted as incomplete.
     */
    List<Shared> closest(Version version, Function<String, Optional<Version>> among) throws IOException;

    /** The pairs between two versions; its sets are empty if there are none. */
    Shared compare(Version version, Version other, By by) throws IOException;

    /**
     * Without a key: those of some versions of which one may have most rows, equal or changed. Far cheaper than an {@link #effect} for each.
     *
     * @param smaller they have no more rows than the version
     */
    List<Version> resembling(Version version, List<Version> smaller) throws IOException;

    /** The rows of a version that people corrected, and what another version has of them; empty if that can't be read. */
    Optional<List<CorrectedRow>> corrected(Version version, Version other) throws IOException;

    /** Why a version looks unusual beside its neighbours. */
    List<Message> unusual(Version version) throws IOException;

    /** The versions that could not be read when one was compared with them, as they were then. */
    List<Version> unreadable(Version version);

    /** Whether the rows of a version were needed, and could not be read. */
    boolean isDamaged(Version version);

    /** Until the next call, a missing block of these rows is damage. For other rows it is an exception, since DataNodes return. */
    void takeAsLost(Predicate<Version.Stored> rows);

    /** The rows whose time is in a span. */
    RowSet within(Version version, Span span) throws IOException;

    /** Whether no two rows of a version have the same texts, whatever their dates and figures. */
    boolean hasDistinctTexts(Version version) throws IOException;

    /** How many rows of a version have the texts of a row of another, whatever their dates and figures. */
    long sharedTexts(Version version, Version other) throws IOException;

    /** The rows whose key is in a later row of the same version, or in an earlier one if the first counts. */
    RowSet repeatedKeys(Version version, boolean firstCounts) throws IOException;

    /** A figure of a form, by the key of its line and the name of its column. */
    record FormFigure(String line, String column, BigDecimal value) {}

    /** The figures of a form that are not zero, without trailing zeros. */
    Set<FormFigure> figures(Version version) throws IOException;

    /** How many rows have the mark of each sender, by the sender's id. */
    Map<String, Long> marks(Version version) throws IOException;

    /**
     * What it does when some rows stop counting and others start. Within a sender and month, equal rows cancel, and of the others
     * those with one key, or without a key those that differ in figures or a few values, are changed. Totals are the plain differences of the sums.
     * Rows of snapshots are dated by their version, and are pairs only within a day.
     */
    Effect effect(List<Selection> ending, List<Selection> beginning) throws IOException;

    /** All totals of some rows as reports show them, with means and balances. Rows that can't be read are missing. */
    List<Effect.Difference> totals(List<Selection> selections) throws IOException;
}
