package io.landfall.bot.page.overview;

import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.file.ShownQuestion;
import io.landfall.bot.state.file.ShownState;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.internal.upgrade.audit.AuditList;
import io.landfall.contract.internal.upgrade.audit.LateAudit;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The open decisions of one dataset.
 *
 * @param dataset its name; it may have no contract yet
 * @param title what people call it; external text
 * @param senders the names of its senders
 * @param files the decisions about files that have the largest effect
 * @param fileCount how many files need attention in all
 * @param undecided the newest dismissed files that are still amber or wait for an answer
 * @param withoutSender the newest stored files whose sender is not known
 * @param incomplete which files are missing that the contract expects by name, by the first days of their periods
 * @param held the changes of closed periods that wait for acceptance
 * @param closed the closed periods
 * @param audited the files of earlier releases that lost lines, or could not be audited
 * @param hasBacklog whether many files are on their way, which may be those that seem to be missing
 * @param table its totals, which say who has delivered
 */
public record Needs(
        String dataset,
        String title,
        List<String> senders,
        List<AboutFiles> files,
        int fileCount,
        List<FileView> undecided,
        List<FileView> withoutSender,
        Map<LocalDate, Message> incomplete,
        List<HeldChange> held,
        List<ClosedPeriod> closed,
        AuditList audited,
        boolean hasBacklog,
        Optional<OverviewTable> table) {

    /**
     * A proposal, then files that are lacking or in doubt as a whole, then those with rejected rows; each by the amount at stake, then by the rows.
     * A file that counts and only looks unusual follows those that do not count, whose rows may be unknown.
     */
    public static final Comparator<FileView> BY_EFFECT = Comparator.comparing(
                    (FileView file) -> file.state() != ShownState.PROPOSED)
            .thenComparing(file -> file.state() == ShownState.PARTLY)
            .thenComparing(Needs::amountAtStake, Comparator.reverseOrder())
            .thenComparing(file -> file.state() == ShownState.UNUSUAL)
            .thenComparing(Needs::rowsAtStake, Comparator.reverseOrder());

    /** One decision. Files share it if they wait for the same answer or proposal. */
    public record AboutFiles(FileView file, long count, Optional<ShownQuestion> asked) {}

    /** The most by which an answer alters a total; 0 if that is not known. */
    private static BigDecimal amountAtStake(FileView file) {
        return file.known().doubt().stream()
                .flatMap(doubt -> doubt.options().stream())
                .flatMap(option -> option.effect().totals().stream())
                .map(total -> total.amount().abs())
                .reduce(BigDecimal.ZERO, BigDecimal::max);
    }

    /** The most rows that an answer alters; 0 for a file that has not been read. */
    private static long rowsAtStake(FileView file) {
        return file.known().doubt().stream()
                .flatMap(doubt -> doubt.options().stream().map(Doubt.Option::effect))
                .mapToLong(effect -> effect.added() + effect.changed() + effect.removed())
                .max()
                .orElse(
                        file.state() == ShownState.PARTLY
                                ? file.rows().quarantined()
                                : file.rows().read());
    }

    /** The senders who have missed a deadline. */
    public List<String> late() {
        return senders.stream()
                .filter(sender -> !hasBacklog
                        && table.isPresent()
                        && !table.get().grid().missing(sender).isEmpty())
                .toList();
    }

    /** A listed file of a sender that waits or has failed. It may be the one that is missing. */
    public Optional<FileView> uncounted(String sender) {
        return files.stream()
                .map(AboutFiles::file)
                .filter(file -> file.sender().equals(sender) && file.is(FileStatus.WAITS, FileStatus.FAILED))
                .findFirst();
    }

    /** Whether it lists the proposal of a dataset. */
    boolean proposes(String name) {
        return dataset.equals(name)
                && files.stream().anyMatch(each -> each.file().state() == ShownState.PROPOSED);
    }

    /** The closed period that ends last. */
    public Optional<CalendarPeriod> lastClosed() {
        return closed.stream().map(ClosedPeriod::period).max(Comparator.comparing(CalendarPeriod::last));
    }

    /** How many files need attention besides those that are listed. */
    public long moreFiles() {
        return Math.max(
                0, fileCount - files.stream().mapToLong(AboutFiles::count).sum());
    }

    /** Whether audited files can be read again. They are one decision together. */
    public boolean hasAuditedFiles() {
        return audited.readable(LateAudit.Group.LOST) + audited.readable(LateAudit.Group.ANSWERED) > 0;
    }

    /** The number of decisions. Each file that is not listed counts as one. */
    public long count() {
        return held.size()
                + files.size()
                + moreFiles()
                + late().size()
                + incomplete.size()
                + withoutSender.size()
                + (hasAuditedFiles() ? 1 : 0);
    }
}
