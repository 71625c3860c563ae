package io.landfall.bot.report;

import io.landfall.bot.database.Transaction;
import io.landfall.contract.answer.Replacing;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.event.EventType;
import io.landfall.contract.json.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares reports with the files as they are now, within one transaction. Nothing is stored, so the order in which events
 * arrive does not matter. In doubt, a report is outdated.
 */
final class Standings {
    /** A file that was sealed so long before a report was complete may still be missing in it. */
    static final Duration MAX_REPORT_TIME = Duration.ofDays(1);

    private static final String FILES = """
            select distinct on (file_id) file_id, file_key, name, finished_at, rows_stored, time_column, first_day, last_day,
                   case when stage = 'WITHDRAWN' then body end as withdrawal,
                   (select min(finished_at) from landed_file where file_id = f.file_id and stage = 'SEALED') as first_seal
            from landed_file f left join file_days using (file_key)
            where dataset = ? and (stage = 'WITHDRAWN' or (stage = 'SEALED' and finished_at > ?))
            order by file_id, length(file_key) desc, file_key desc
            """;

    private final Transaction transaction;
    private final Reports reports;
    private final Instant since;
    private final Map<String, List<CurrentFile>> files = new HashMap<>();
    private final Map<String, Request> requests = new HashMap<>();

    private Standings(Transaction transaction, Reports reports, Instant since) {
        this.transaction = transaction;
        this.reports = reports;
        this.since = since;
    }

    /** The generation that decides which rows of a file count. */
    private record CurrentFile(
            String id,
            Standing.Change change,
            Instant changedAt,
            Instant firstSeal,
            boolean hasRows,
            Optional<Days> days) {}

    /** The first and last day of a file's rows by a column. */
    private record Days(String column, LocalDate first, LocalDate last) {}

    /** The standing of each of some reports. */
    static List<Standing> of(Transaction transaction, Reports reports, List<Reports.Made> made) {
        Instant oldest = made.stream()
                .map(Reports.Made::at)
                .min(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        return made.stream()
                .map(new Standings(transaction, reports, oldest.minus(MAX_REPORT_TIME))::standing)
                .toList();
    }

    private Standing standing(Reports.Made made) {
        ReportReady report = made.report();
        List<CurrentFile> current = files.computeIfAbsent(
                report.dataset(), dataset -> transaction.query(FILES, Standings::read, dataset, since));
        List<Standing.Change> changes = reports.basis(transaction, report)
                .map(basis -> changes(made, basis, current))
                .orElseGet(() -> changesByTime(made, current));
        Request again = changes.stream()
                .filter(change -> change.kind() == Standing.Kind.REPLACED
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
                                .map(Standing.Change::replacedBy)
                                .filter(name -> !name.isEmpty())
                                .toList())
                .stream()
                .filter(later -> (!changes.isEmpty() || later.report().revision() > report.revision())
                        && request(later).equals(again))
                .findFirst();
        return new Standing(
                made,
                changes,
                again.with(Argument.REVISION, successor.orElse(made).report().revision() + 1),
                successor);
    }

    private Request request(Reports.Made made) {
        return requests.computeIfAbsent(made.report().reportId(), id -> ReportRequests.of(transaction, made.report()));
    }

    private List<Standing.Change> changes(Reports.Made made, ReportBasis basis, List<CurrentFile> current) {
        Map<String, Integer> read = basis.generations();
        boolean hasAllFiles = request(made).find(Argument.FILES).isEmpty();
        List<Standing.Change> changes = new ArrayList<>();
        for (CurrentFile file : current) {
            Standing.Change change = file.change();
            Optional<Boolean> isWithin = file.days()
                    .filter(days -> days.column().equals(basis.timeColumn()))
                    .map(days -> !days.first().isAfter(made.report().to())
                            && !days.last().isBefore(basis.firstDay().orElse(LocalDate.MIN)));
            Integer generation = read.get(file.id());
            if (generation == null) {
                if (hasAllFiles && isWithin.orElse(false)) {
                    changes.add(new Standing.Change(Standing.Kind.ARRIVED, change.key(), change.name(), ""));
                }
            } else if (ReportBasis.generation(change.key()) > generation
                    && (!basis.unused().contains(file.id()) || isWithin.orElse(file.hasRows()))) {
                changes.add(change);
            }
        }
        return changes;
    }

    /** Without its record, a report may have used any file that was stored when it was made. */
    private static List<Standing.Change> changesByTime(Reports.Made made, List<CurrentFile> current) {
        return current.stream()
                .filter(file ->
                        file.firstSeal().isBefore(made.at()) && file.changedAt().isAfter(made.at()))
                .map(CurrentFile::change)
                .toList();
    }

    private static CurrentFile read(ResultSet row) throws SQLException {
        Optional<WithdrawnState> state =
                Transaction.text(row, "withdrawal").map(body -> Json.read(body, WithdrawnState.class));
        Optional<String> successor =
                state.flatMap(known -> Replacing.successor(known.withdrawn().coded()));
        Standing.Kind kind = state.isEmpty()
                ? Standing.Kind.CHANGED
                : successor.isPresent() ? Standing.Kind.REPLACED : Standing.Kind.WITHDRAWN;
        LocalDate first = row.getObject("first_day", LocalDate.class);
        return new CurrentFile(
                row.getString("file_id"),
                new Standing.Change(kind, row.getString("file_key"), row.getString("name"), successor.orElse("")),
                state.map(known -> known.times().get(EventType.FILE_WITHDRAWN))
                        .orElse(Transaction.instant(row, "finished_at").orElse(Instant.MAX)),
                state.map(known -> known.withdrawn().arrivedAt())
                        .orElse(Transaction.instant(row, "first_seal").orElse(Instant.MAX)),
                state.isEmpty() && row.getLong("rows_stored") > 0,
                first == null
                        ? Optional.empty()
                        : Optional.of(new Days(
                                row.getString("time_column"), first, row.getObject("last_day", LocalDate.class))));
    }

    /** The part of a file's stored state that describes its withdrawal. */
    private record WithdrawnState(EventData.FileWithdrawn withdrawn, Map<EventType, Instant> times) {}
}
