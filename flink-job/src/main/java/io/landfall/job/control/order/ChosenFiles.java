package io.landfall.job.control.order;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.comparison.AddedConditions;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.upgrade.audit.LateAudit;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.file.KnownFile;
import io.landfall.job.config.JobContracts;
import io.landfall.job.ledger.KnownFiles;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which closed files of a dataset a command means.
 *
 * @param dataset declared
 * @param fileId one file
 * @param from first day on which a version was last changed (UTC), the day in its paths
 * @param to last day
 * @param contract identity of the contract that the rows of a version were made under
 * @param older whether that contract must be another one than now, unless the rows that its formulas looked up have changed
 * @param withFailed whether a generation that failed or waits counts like a sealed one for this
 * @param listed if there are any, a version must count, and the late audit must list it in one of these groups
 */
public record ChosenFiles(
        String dataset,
        Optional<String> fileId,
        Optional<LocalDate> from,
        Optional<LocalDate> to,
        Optional<String> contract,
        boolean older,
        boolean withFailed,
        Set<LateAudit.Group> listed) {
    /** So many files fit into one answer's plan; more are asked for in several commands. */
    public static final int MOST = 10_000;

    /**
     * Reads the arguments dataset, fileId, from, to, contractSha256, olderContracts, lostLines, answeredLines.
     *
     * @throws RefusedException if they contradict each other or choose nothing
     */
    public static ChosenFiles of(Order order, JobContracts contracts) throws IOException, RefusedException {
        Set<LateAudit.Group> listed = EnumSet.noneOf(LateAudit.Group.class);
        if (order.isOn(Argument.LOST_LINES)) {
            listed.add(LateAudit.Group.LOST);
        }
        if (order.isOn(Argument.ANSWERED_LINES)) {
            listed.add(LateAudit.Group.ANSWERED);
        }
        ChosenFiles chosen = new ChosenFiles(
                order.dataset(contracts),
                order.find(Argument.FILE_ID),
                order.find(Argument.FROM),
                order.find(Argument.TO),
                order.find(Argument.CONTRACT),
                order.isOn(Argument.OLDER_CONTRACTS),
                order.isOn(Argument.WITH_FAILED),
                Set.copyOf(listed));
        boolean many = chosen.days() || chosen.contract.isPresent() || chosen.older || chosen.isByAudit();
        if (chosen.fileId.isPresent() && many) {
            throw new RefusedException(Message.of("command.choice.id-and-more"));
        }
        if (chosen.fileId.isEmpty() && !many) {
            throw new RefusedException(Message.of("command.choice.missing").with("verb", order.verb()));
        }
        if (chosen.contract.isPresent() && chosen.older) {
            throw new RefusedException(Message.of("command.choice.two-contracts"));
        }
        return chosen;
    }

    /** Whether it means files that the late audit lists. */
    public boolean isByAudit() {
        return !listed.isEmpty();
    }

    private boolean days() {
        return from.isPresent() || to.isPresent();
    }

    private LocalDate first() {
        return from.orElse(LocalDate.MIN);
    }

    private LocalDate last() {
        return to.orElse(LocalDate.MAX);
    }

    /** In words, after "of" the dataset. */
    public Message inWords() {
        List<Message> words = new ArrayList<>();
        from.ifPresent(day -> words.add(Message.of("command.choice.from").with("day", day)));
        to.ifPresent(day -> words.add(Message.of("command.choice.to").with("day", day)));
        contract.ifPresent(
                sha256 -> words.add(Message.of("command.choice.contract").with("sha256", sha256)));
        if (older) {
            words.add(Message.of("command.choice.older"));
        }
        if (listed.size() > 1) {
            words.add(Message.of("command.choice.lost-or-answered"));
        } else if (isByAudit()) {
            words.add(
                    listed.contains(LateAudit.Group.LOST)
                            ? Message.of("command.choice.lost")
                            : Message.of("command.choice.answered"));
        }
        return Message.of("common.words").with("words", words);
    }

    /** A file, and those of its active versions that are meant. */
    public record Chosen(KnownFile file, List<Version> versions) {}

    /**
     * Finds them.
     *
     * @throws RefusedException if there are more than {@link #MOST}
     */
    public List<Chosen> find(KnownFiles files, JobContracts contracts) throws IOException, RefusedException {
        DatasetContract inForce = contracts.of(dataset).orElseThrow();
        String now = inForce.sha256();
        List<KnownFile> all = files.all(dataset, fileId);
        AddedConditions added = AddedConditions.of(inForce);
        Predicate<Version> hasOldValues = older
                ? files.withChangedLookups(inForce, all).or(version -> added.outdate(version.stored()))
                : any -> false;
        Predicate<Version> isListed = isByAudit() ? files.listedIn(dataset, listed) : any -> true;
        List<Chosen> found = new ArrayList<>();
        for (KnownFile file : all) {
            List<Version> versions = (takesUnstored() ? file.active() : file.accepted())
                    .stream()
                            .filter(isListed)
                            .filter(version ->
                                    fits(version.modified(), version.stored().contract(), now)
                                            || (hasOldValues.test(version) && isWithinDays(version.modified())))
                            .toList();
            if (!versions.isEmpty() || (!isByAudit() && isChosenWithoutRows(files, file, now))) {
                found.add(new Chosen(file, versions));
            }
            if (found.size() > MOST) {
                throw new RefusedException(
                        Message.of("command.choice.too-many").with("max", MOST).with("dataset", dataset));
            }
        }
        return found;
    }

    private boolean byContract() {
        return older || contract.isPresent();
    }

    private boolean takesUnstored() {
        return withFailed || !byContract();
    }

    private boolean isChosenWithoutRows(KnownFiles files, KnownFile file, String contractNow) throws IOException {
        boolean isCandidate = file.isUnread()
                ? takesUnstored()
                : !byContract() && (file.status() == FileStatus.COPY || file.status() == FileStatus.EXPIRED);
        if (!isCandidate) {
            return false;
        }
        LedgerEntry newest = files.entry(file.place().file());
        return fits(newest.modified(), newest.contractSha256(), contractNow);
    }

    private boolean isWithinDays(Instant modified) {
        LocalDate day = LocalDate.ofInstant(modified, ZoneOffset.UTC);
        return !day.isBefore(first()) && !day.isAfter(last());
    }

    private boolean fits(Instant modified, String made, String contractNow) {
        return isWithinDays(modified)
                && (older
                        ? !made.equals(contractNow)
                        : contract.map(made::equals).orElse(true));
    }
}
