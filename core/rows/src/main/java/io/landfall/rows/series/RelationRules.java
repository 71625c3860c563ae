package io.landfall.rows.series;

import io.landfall.contract.current.FileOrder;
import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesRules.KeyScope;
import io.landfall.contract.internal.series.SeriesRules.Kind;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.sender.Senders;
import io.landfall.rows.cell.CorrectedRow;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How the files of a dataset relate by its contract: which is later, and whose rows displace whose. Without {@code landfall.series},
 * older keys such as {@code sameKey} and {@code landfall.delivery} decide.
 */
public final class RelationRules {
    private final DatasetContract contract;
    private final List<String> key;
    private final ZoneId zone;
    private final Optional<String> time;
    private final Optional<Recording> recording;
    private final Comparator<Version> order;

    public RelationRules(DatasetContract contract) {
        this.contract = contract;
        List<List<String>> keys = contract.fileRules().keys();
        this.key = sameKey()
                .map(PublishRules.SameKey::columns)
                .orElse(keys.isEmpty() ? List.of() : keys.get(keys.size() - 1));
        TotalRules totals = TotalRules.of(contract);
        this.zone = totals.zone();
        this.time = totals.time();
        this.recording = Recording.of(contract).filter(any -> hasSeries() && key.isEmpty());
        this.order = (hasSeries()
                        ? Comparator.comparing(this::asOf)
                                .thenComparing(Version::modified)
                                .thenComparingLong(
                                        version -> version.stored().file().lineBefore())
                                .thenComparing(version -> version.stored().sha256())
                        : Comparator.comparing((Version version) -> new FileOrder(version.modified(), version.name())))
                .thenComparing(Version::id);
    }

    /** What an API or a topic gave last is its latest, even if it is about earlier days. */
    private Instant asOf(Version version) {
        return version.facts()
                .date()
                .filter(any -> !version.stored().file().wasCollected())
                .map(date -> date.atZone(zone).toInstant())
                .orElse(version.modified());
    }

    public DatasetContract contract() {
        return contract;
    }

    /** The columns that identify a row across files; empty if there are none. */
    public List<String> key() {
        return key;
    }

    /** The earliest version first. */
    public Comparator<Version> order() {
        return order;
    }

    public LocalDate day(Version version) {
        return version.date(zone).toLocalDate();
    }

    public boolean is(Kind kind) {
        return contract.series().map(this::kind).equals(Optional.of(kind));
    }

    /** A sender has one form for a period: a later one replaces those whose periods it covers. */
    private Kind kind(SeriesRules series) {
        return series.kind() == Kind.ADDITIONS
                        && isForm()
                        && time.isPresent()
                        && !contract.senders().all().isEmpty()
                ? Kind.CUMULATIVE
                : series.kind();
    }

    public boolean isForm() {
        return contract.overview().summaries().form().isPresent();
    }

    /** Forms of two senders or periods have the same lines, and may have the same figures. */
    public boolean areTwoForms(Version one, Version other) {
        return isForm() && (areOfTwoSenders(one, other) || !one.mayShareTime(other));
    }

    public boolean hasSeries() {
        return contract.series().isPresent();
    }

    /** Whether each file has all rows of its days, as an export of the last 90 days has. */
    public boolean isComplete() {
        return is(Kind.OVERLAPPING) && contract.series().orElseThrow().complete();
    }

    /** Whether versions of one sender displace each other by their spans or dates. */
    public boolean displacesByTime() {
        return isComplete() || is(Kind.CUMULATIVE) || is(Kind.SNAPSHOTS);
    }

    /** Whether one row counts for each key, unasked. No one is there to answer for an API or a topic. */
    public boolean displacesByKey(FileRef file) {
        return hasSeries()
                ? !key.isEmpty() && (is(Kind.OVERLAPPING) || file.wasCollected())
                : sameKey().isPresent();
    }

    /** Whether the key of any file may end a row without an answer, here or in a target. */
    public boolean keysMayEndRows() {
        return hasSeries() ? !key.isEmpty() : sameKey().isPresent() || keysSpanSenders();
    }

    /** Whether a key of one sender can end a row of another. */
    public boolean keysSpanSenders() {
        Senders senders = contract.senders();
        boolean isUnique = hasSeries()
                ? is(Kind.OVERLAPPING)
                : sameKey().isPresent()
                        || contract.arrival().publish().cassandra().isPresent();
        return isUnique
                && !key.isEmpty()
                && !senders.all().isEmpty()
                && key.stream().noneMatch(senders.columns()::contains);
    }

    public boolean asksAboutRepeats(FileRef file) {
        return !file.wasCollected()
                && !file.dataset().equals(Layout.PROBE)
                && (hasSeries()
                        ? recording
                                .filter(runs -> runs.time() instanceof TimeBase.Elapsed time && !time.since1970())
                                .isEmpty()
                        : skipsCopies() || hasDeliveries());
    }

    /** Whether rows are readings without a key. Two rigs may record at the same time, so only time and values identify one. */
    public boolean hasReadings() {
        return recording.isPresent();
    }

    /** Whether rows have a text that may confirm or contradict their key. */
    public boolean hasTextBesidesKey() {
        return contract.columns().stream()
                .anyMatch(column -> column.type() instanceof ColumnType.Text
                        && !column.isComputed()
                        && !key.contains(column.name())
                        && !contract.senders().columns().contains(column.name()));
    }

    /** Whether the series dates two versions only by their times of modification. */
    public boolean areUndated(Version one, Version other) {
        return hasSeries() && isUndated(one) && isUndated(other);
    }

    /** Whether the rows have a time of their own, and not only the date of their file. */
    public boolean hasDatedRows() {
        return time.isPresent() && !time.equals(contract.series().flatMap(SeriesRules::dateColumn));
    }

    public static boolean isUndated(Version version) {
        return version.facts().span().isEmpty() && version.facts().date().isEmpty();
    }

    /** The time at which one version ends and the other begins, if both have other times as well. */
    public static Optional<LocalDateTime> sharedBoundary(Version one, Version other) {
        return one.facts()
                .span()
                .flatMap(mine -> other.facts()
                        .span()
                        .filter(theirs -> !mine.covers(theirs) && !theirs.covers(mine))
                        .map(theirs -> mine.first().isBefore(theirs.first())
                                ? new Span(theirs.first(), mine.last())
                                : new Span(mine.first(), theirs.last()))
                        .filter(shared -> shared.first().equals(shared.last()))
                        .map(Span::first));
    }

    public boolean firstKeyCounts() {
        return !hasSeries()
                && sameKey()
                        .filter(rule -> rule.kept() != PublishRules.Kept.LAST)
                        .isPresent();
    }

    /** Whether a row of one version counts in place of another's with its key. */
    public boolean keyWins(Version one, Version other) {
        return isLater(one, other) != firstKeyCounts();
    }

    public boolean isLater(Version one, Version other) {
        return order.compare(one, other) > 0;
    }

    /** Whether one version is a corrected copy of another by their names, and by so many rows that they share. */
    public boolean isCorrectedCopy(Version one, Version other, long shared) {
        return hasSeries() && 2 * shared > one.stored().rows() && Revision.corrects(one, other);
    }

    /** Whether equal keys in two versions mean one row. A file of an unknown sender may be anyone's. */
    public boolean shareKeys(Version one, Version other) {
        KeyScope scope = contract.series().map(SeriesRules::keyScope).orElse(KeyScope.DATASET);
        if ((is(Kind.SNAPSHOTS) || scope == KeyScope.SNAPSHOT) && !day(one).equals(day(other))) {
            return false;
        }
        return !keyIsPerSender() || !areOfTwoSenders(one, other);
    }

    /** Whether rows with equal cells in two versions may be one record. */
    public boolean shareRecords(Version one, Version other) {
        return !areOfTwoSenders(one, other)
                && !areOfTwoDates(one, other)
                && !areTwoForms(one, other)
                && shareKeys(one, other);
    }

    /** Whether a correction outlasts its version. */
    public boolean keepsCorrection(CorrectedRow row) {
        return hasSeries() || row.hasReason();
    }

    public boolean keyIsPerSender() {
        return contract.series()
                .filter(series -> series.keyScope() == KeyScope.SENDER || series.keyScope() == KeyScope.SNAPSHOT)
                .isPresent();
    }

    public static boolean areOfTwoSenders(Version one, Version other) {
        return !one.sender().isEmpty()
                && !other.sender().isEmpty()
                && !one.sender().equals(other.sender());
    }

    /** Whether two additions without a key are of different dates that only the files have. Their rows differ even if all cells agree. */
    public boolean areOfTwoDates(Version one, Version other) {
        if (!is(Kind.ADDITIONS) || !key.isEmpty()) {
            return false;
        }
        SeriesRules series = contract.series().orElseThrow();
        if (time.isPresent()) {
            return time.equals(series.dateColumn()) && !one.mayShareTime(other);
        }
        // A workbook has the date of its last sheet, and may repeat the sheets before.
        return series.date() != SeriesRules.DateSource.SHEET
                && one.facts()
                        .date()
                        .flatMap(date -> other.facts().date().filter(theirs -> !theirs.equals(date)))
                        .isPresent();
    }

    public By pairsBy() {
        return key.isEmpty() ? By.VALUES : By.KEY;
    }

    /** The pairs in which one row may count in place of the other. */
    public By updatesBy() {
        return key.isEmpty() ? By.LABELS : By.KEY;
    }

    public boolean skipsCopies() {
        return contract.arrival().duplicates() == ArrivalRules.Duplicates.SKIP;
    }

    public boolean hasDeliveries() {
        return !hasSeries() && !contract.fileRules().delivery().isEmpty();
    }

    private Optional<PublishRules.SameKey> sameKey() {
        return contract.arrival().publish().sameKey();
    }
}
