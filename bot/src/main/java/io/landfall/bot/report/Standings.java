package io.landfall.bot.report;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.totals.report.OtherRows;
import io.landfall.totals.report.Outdating;
import io.landfall.totals.report.PeriodCommands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds whether reports are outdated, and by which others, within one transaction. */
final class Standings {
    /** A file that was sealed so long before a report was complete may still be missing in it. */
    static final Duration MAX_REPORT_TIME = Duration.ofDays(1);

    private final Transaction transaction;
    private final Reports reports;
    private final Histories histories;
    private final Map<String, Request> requests = new HashMap<>();
    private final Map<String, Boolean> hasDrafts = new HashMap<>();

    Standings(Transaction transaction, Reports reports, Histories histories) {
        this.transaction = transaction;
        this.reports = reports;
        this.histories = histories;
    }

    Standing standing(Reports.Made made) {
        ReportReady report = made.report();
        if (request(made).find(Argument.CHANGE).isPresent()) {
            return new Standing(made, List.of(), request(made), Optional.empty(), copy(made));
        }
        List<Outdating.Cause> changes = new ArrayList<>(
                reports.causes(transaction, report).or(() -> byState(made)).orElse(List.of()));
        for (OtherRows other : reports.outdating(transaction, report)
                .flatMap(known -> known.basis().others())
                .orElse(List.of())) {
            if (histories.read(other.dataset(), other::differFrom).orElse(false)) {
                changes.add(new Outdating.Cause(Outdating.Kind.OTHER_DATASET, "", other.title(), ""));
            }
        }
        Request again = changes.stream()
                .filter(change -> change.kind() == Outdating.Kind.REPLACED
                        && request(made)
                                .find(Argument.FILES)
                                .equals(Optional.of(ReportRequests.pattern(change.name()))))
                .findFirst()
                .map(change -> request(made).with(Argument.FILES, ReportRequests.pattern(change.replacedBy())))
                .orElse(request(made));
        Optional<Reports.Made> successor = reports
                .later(
                        transaction,
                        made,
                        changes.stream()
                                .map(Outdating.Cause::replacedBy)
                                .filter(name -> !name.isEmpty())
                                .toList())
                .stream()
                .filter(later -> (!changes.isEmpty() || isLaterRevision(later.report(), report))
                        && request(later).equals(again))
                .findFirst();
        return new Standing(
                made,
                changes,
                again.with(Argument.REVISION, nextRevision(successor.orElse(made))),
                successor,
                copy(made));
    }

    private static boolean isLaterRevision(ReportReady later, ReportReady report) {
        return later.revision() > report.revision()
                && PeriodCommands.isOfClosedPeriod(later.commandId())
                        == PeriodCommands.isOfClosedPeriod(report.commandId());
    }

    /** Only an acceptance continues the revisions of a closed period, and drafts have none to continue. */
    private int nextRevision(Reports.Made made) {
        ReportReady report = made.report();
        return PeriodCommands.isOfClosedPeriod(report.commandId()) || isDraft(made) ? 1 : report.revision() + 1;
    }

    /** In a dataset that has drafts, what a person requests for an open period is one too. */
    private boolean isDraft(Reports.Made made) {
        ReportReady report = made.report();
        if (report.isAutomatic() || request(made).find(Argument.FILES).isPresent()) {
            return PeriodCommands.isDraft(report.commandId());
        }
        return hasDrafts.computeIfAbsent(report.dataset(), this::hasDrafts)
                && !histories
                        .read(
                                report.dataset(),
                                state -> state.closed().stream()
                                        .map(ClosedPeriod::period)
                                        .anyMatch(period -> !report.from().isBefore(period.first())
                                                && !report.to().isAfter(period.last())))
                        .orElse(false);
    }

    private boolean hasDrafts(String dataset) {
        return transaction.exists(
                "select 1 from command_record where starts_with(command_id, ?) and strpos(command_id, ?) = 0",
                PeriodCommands.prefix(dataset, Optional.empty()),
                PeriodCommands.CLOSED);
    }

    private Optional<Request> copy(Reports.Made made) {
        ReportReady report = made.report();
        if (report.file().isPresent()) {
            return Optional.empty();
        }
        return reports.outdating(transaction, report)
                .flatMap(known -> known.basis().change())
                .map(change -> request(made).with(Argument.CHANGE, change).with(Argument.REVISION, report.revision()));
    }

    private Request request(Reports.Made made) {
        return requests.computeIfAbsent(made.report().reportId(), id -> ReportRequests.of(transaction, made.report()));
    }

    private Optional<List<Outdating.Cause>> byState(Reports.Made made) {
        ReportReady report = made.report();
        Optional<Outdating> known = reports.outdating(transaction, report);
        if (known.isPresent()) {
            return histories.read(report.dataset(), state -> known.get().by(state));
        }
        boolean hasWithdrawal = transaction.exists(
                "select 1 from report where report_id = ? and withdrawal_at is not null", report.reportId());
        return histories.read(report.dataset(), state -> Outdating.since(made.at(), hasWithdrawal, state));
    }
}
