package io.landfall.job.sealing;

import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.dataset.FileRules.EmptyFile;
import io.landfall.contract.dataset.FileRules.RejectLimit;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/** Whether a file as a whole is within the limits that its contract sets. */
final class FileLimits {
    private static final String STAGE = "validation";

    private FileLimits() {}

    /**
     * Holds a file's rows to the rules.
     *
     * @param firstRejects its first bad rows
     * @return the limit that it is over
     */
    static Optional<Failure> problem(FileRules rules, RowCounts rows, List<RejectedLine> firstRejects) {
        if (rules.permit(rows.read(), rows.quarantined())) {
            return Optional.empty();
        }
        if (rows.read() == 0 && rules.empty() == EmptyFile.FAIL) {
            return failure("no-rows", Message.of("file.no-rows"));
        }
        if (rows.read() < rules.minRows()) {
            return failure(
                    "too-few-rows",
                    Message.of("file.few-rows").with("rows", rows.read()).with("min", rules.minRows()));
        }
        if (rows.read() > rules.maxRows()) {
            return failure(
                    "too-many-rows",
                    Message.of("file.many-rows").with("rows", rows.read()).with("max", rules.maxRows()));
        }
        Optional<RejectLimit> limit = rules.rejected();
        if (limit.isPresent() && !limit.get().holds(rows.quarantined(), rows.read())) {
            List<Message> lines =
                    firstRejects.stream().map(RejectedLine::withPlace).toList();
            Message first = lines.isEmpty()
                    ? Message.NONE
                    : Message.of("file.first-rejected").with("rows", lines);
            return failure(
                    "too-many-rejected",
                    Message.of("file.many-rejected")
                            .with("rejected", rows.quarantined())
                            .with("rows", rows.read())
                            .with("percent", percent(rows))
                            .with("limit", text(limit.get()))
                            .with("first", first));
        }
        return Optional.empty();
    }

    private static String percent(RowCounts rows) {
        return BigDecimal.valueOf(rows.quarantined())
                .movePointRight(2)
                .divide(BigDecimal.valueOf(rows.read()), 2, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }

    private static Message text(RejectLimit limit) {
        String number = limit.limit().toPlainString() + (limit.percent() ? " %" : "");
        return limit.inclusive()
                ? Message.of("file.at-most").with("limit", number)
                : Message.of("file.less-than").with("limit", number);
    }

    private static Optional<Failure> failure(String reason, Message message) {
        return Optional.of(new Failure(STAGE, reason, message));
    }
}
