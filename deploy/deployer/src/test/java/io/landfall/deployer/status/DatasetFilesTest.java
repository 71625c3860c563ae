package io.landfall.deployer.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.audit.AuditLayout;
import io.landfall.contract.internal.upgrade.audit.AuditList;
import io.landfall.contract.internal.upgrade.audit.AuditProgress;
import io.landfall.contract.internal.upgrade.audit.LateAudit;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Statement;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The state is newer than the entry, which says that six rows were sealed. */
class DatasetFilesTest {
    private final LedgerEntry entry = EntriesOfMany.sealed("days", "a.csv");
    private final StatusPage page = new StatusPage(new Terminal(System.out, System.err, false, false), Instant.EPOCH);

    private DatasetFiles files(Decision.Status status, boolean doubted, boolean gone) {
        Version read = Version.of(entry, Version.Facts.ofSender(""));
        Doubt doubt = new Doubt(
                Doubt.Topic.REPEATS,
                read.id() + ".0a",
                Message.text("it repeats rows"),
                List.of(),
                false,
                List.of(
                        new Doubt.Option(Doubt.Answer.UPDATE, Effect.NONE),
                        new Doubt.Option(Doubt.Answer.REFUSE, Effect.NONE)));
        DatasetState state = new DatasetState();
        state.apply(new Change(
                1,
                new Change.Cause(Change.Kind.UNDO, "", Instant.EPOCH, "", Message.NONE, 0),
                "",
                List.of(),
                List.of(read.with(read.decision()
                        .to(status, "")
                        .doubting(Optional.of(doubt).filter(any -> doubted)))),
                List.of(),
                List.of(),
                List.of(new Place(entry.file(), entry.unit(), Place.Outcome.READ, read.id(), gone)),
                Effect.NONE));
        return new DatasetFiles(state, List.of(entry));
    }

    private String text(DatasetFiles files) {
        return text(files, List.of());
    }

    private String text(DatasetFiles files, List<AuditList> audits) {
        return String.join(
                "\n",
                page.lines(new SystemStatus(
                        true,
                        List.of(),
                        JobStatus.absent(Optional.empty()),
                        List.of(files.status(entry)),
                        List.of(),
                        List.of(),
                        List.of(),
                        files.questions(any -> true),
                        List.of(),
                        files.doubts(any -> true),
                        Optional.empty(),
                        audits)));
    }

    @Test
    void listsAFileThatLostLinesWhileItCounts() throws IOException {
        Statement.Item lost = new Statement.Item(
                Statement.Kind.UNPROVEN,
                2,
                List.of(new BigDecimal("16444.25")),
                List.of(),
                List.of(new Statement.Excerpt("", 7, List.of()), new Statement.Excerpt("", 19, List.of())));
        Map<String, Object> stored = Map.of(
                AuditLayout.finding(entry.file()),
                LateAudit.of(new Statement(List.of("Amount\u001b"), List.of(lost)), List.of())
                        .orElseThrow(),
                AuditLayout.PROGRESS,
                new AuditProgress(1200, List.of(), "", 0));
        LedgerFiles hdfs = new LedgerFiles() {
            @Override
            public List<String> names(String folder) {
                return folder.equals("history/days/audits") ? List.copyOf(stored.keySet()) : List.of();
            }

            @Override
            public Optional<byte[]> read(String path) {
                return Optional.ofNullable(stored.get(path.replace("history/days/audits/", "")))
                        .map(Json::bytes);
            }
        };
        DatasetFiles counting = files(Decision.Status.ACCEPTED, false, false);
        AuditList list = counting.audited(hdfs).orElseThrow();

        assertThat(text(counting, List.of(list)))
                .contains(
                        "days: 1 file lost lines",
                        "a.csv: 2 lines are in no row (lines 7, 19): Amount",
                        "16,444.25",
                        "./landfall reprocess days --lost-lines",
                        "days: 1,200 files still to be audited")
                .doesNotContain("\u001b");
        assertThat(Json.text(list)).contains("\"group\":", "\"amounts\":[16444.25]", "\"remaining\":1200");
        assertThat(files(Decision.Status.WITHDRAWN, false, false)
                        .audited(hdfs)
                        .orElseThrow()
                        .files())
                .isEmpty();
    }

    @Test
    void aFileWaitsWithTheQuestionOfTheState() {
        assertThat(text(files(Decision.Status.WAITING, true, false)))
                .contains(
                        "waiting  for an answer: it repeats rows",
                        "1 waiting for an answer, 0 amber",
                        "waiting: a.csv");
    }

    @Test
    void anAmberFileCountsAndOffersItsAnswers() {
        assertThat(text(files(Decision.Status.ACCEPTED, true, false)))
                .contains(
                        "0 waiting for an answer, 1 amber",
                        "amber: a.csv",
                        "--question replaces@" + entry.file().key() + ".0a")
                .doesNotContain("rows that count:");
    }

    @Test
    void showsThatRowsNoLongerCountAndThatAFileHasLeft() {
        assertThat(text(files(Decision.Status.LEFT_OUT, false, true)))
                .contains("; left out; rows that count: 0; no longer in the folder")
                .doesNotContain("Questions");
    }
}
