package io.landfall.report.job;

import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.json.Json;
import io.landfall.report.outbox.ReportRecord;
import io.landfall.totals.report.Outdating;
import io.landfall.totals.report.ReportBasis;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the automatic reports that are to be made again. */
final class OutdatedReports {

    /** The last change that is known to leave a report as it is, by the report's id. */
    private final Map<String, Long> checked = new ConcurrentHashMap<>();

    /** Any form of a dataset that has runs may show their verdicts. */
    List<ReportReady> among(Collection<ReportRecord> records, History history, boolean hasRuns) throws IOException {
        DatasetState state = history.state();
        List<ReportReady> outdated = new ArrayList<>();
        Map<ReportReady, Outdating> open = new LinkedHashMap<>();
        for (ReportRecord record : records) {
            ReportReady report = record.report();
            ReportBasis basis =
                    ReportBasis.of(Json.mapper().valueToTree(record)).orElse(ReportBasis.ofKeys(Set.of()));
            Outdating outdating = new Outdating(basis, report.to(), true, hasRuns || Recording.isForm(report.form()));
            if (basis.change().isPresent()) {
                checked.putIfAbsent(report.reportId(), basis.change().get());
                open.put(report, outdating);
            } else if (outdating.by(state).stream().anyMatch(cause -> cause.kind() == Outdating.Kind.CHANGED)) {
                outdated.add(report); // only what their release would have revised, so that an upgrade sends nothing
            }
        }
        long oldest = open.keySet().stream().mapToLong(this::checked).min().orElse(state.number());
        for (long number = oldest + 1; number <= state.number() && !open.isEmpty(); number++) {
            Change change = history.change(number).orElseThrow();
            for (Map.Entry<ReportReady, Outdating> each : open.entrySet()) {
                ReportReady report = each.getKey();
                Outdating outdating = each.getValue();
                if (checked(report) >= change.number()
                        || outdating
                                .by(change, state, outdating.datedWithin(change, history))
                                .isEmpty()) {
                    checked.merge(report.reportId(), change.number(), Math::max);
                } else {
                    outdated.add(report);
                }
            }
            outdated.forEach(open::remove);
        }
        return outdated;
    }

    private long checked(ReportReady report) {
        return checked.getOrDefault(report.reportId(), 0L);
    }
}
