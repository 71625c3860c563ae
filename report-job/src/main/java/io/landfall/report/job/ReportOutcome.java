package io.landfall.report.job;

import io.landfall.contract.event.EventData.ReportFailed;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.layout.FileRef;
import java.time.Instant;

/** Result of a report request. */
public sealed interface ReportOutcome {

    /**
     * Its documents are in the outbox.
     *
     * @param report the report and its documents
     * @param madeAt when it was created; unchanged if the event is published again
     */
    record Ready(ReportReady report, Instant madeAt) implements ReportOutcome {}

    /** The request can't be fulfilled. */
    record Refused(ReportFailed failure) implements ReportOutcome {}

    /** A newer generation of the file is sealed; its report replaces this one. */
    record Superseded(FileRef file, int newest) implements ReportOutcome {}
}
