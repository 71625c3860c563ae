package io.landfall.contract.schema;

import io.landfall.contract.event.DeploymentStep;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.ArrivalState;
import io.landfall.contract.event.EventData.Document;
import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.TableLayout;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One event of each type, as a run over a sample would publish it; {@code docs/reference/event-types.md} shows the same. */
public final class Examples {
    static final FileRef FILE =
            new FileRef("vehicle-recording", FileRef.idOf("vehicle-recording", "run-0417.csv"), 1, "run-0417.csv");
    static final Instant TIME = Instant.parse("2026-04-17T09:30:12.345Z");
    static final LocalDate DAY = LocalDate.of(2026, 4, 17);
    static final String SHA256 = "9f".repeat(32);
    static final RowCounts ROWS = new RowCounts(3000, 2990, 10, 0);
    static final List<RejectedLine> FIRST = List.of(new RejectedLine(
            17,
            Message.of("row.enum").with("column", "Mode").with("value", "x").with("allowed", List.of("eco", "sport"))));

    static final Map<String, Long> REJECTS = Map.of(
            ":columns", 2L,
            "coolant_temp_c:minimum", 1L,
            "coolant_temp_c:type", 2L,
            "mode:enum", 1L,
            "speed_kmh:maximum", 1L,
            "speed_kmh:required", 1L,
            "time:required", 1L,
            "time:type", 1L);

    private static final List<Message> NOTES =
            List.of(Message.of("note.missing-columns").with("columns", "'rear_left'"));
    private static final List<Message> CORRECTED =
            List.of(Message.of("correction.done").with("rows", 12).with("files", List.of("run-0416.csv")));
    private static final Message WITHDRAWAL =
            Message.of("file.withdrawn").with("user", "telegram:4711").with("reason", "it holds names of patients");
    private static final Message UNCLOSED = Message.of("text.unclosed-quote").with("line", 17);

    static final UnitRef UNIT = UnitRef.of(FILE);
    static final Part GOOD = new Part(Part.Kind.CURATED, Layout.curated(UNIT, DAY, 0), 2990, 412_003);
    static final Part BAD = new Part(Part.Kind.QUARANTINE, Layout.quarantine(UNIT, DAY, 0), 10, 5_120);

    static final LedgerEntry SEALED = entry(UNIT)
            .content(Optional.of(RawCopy.single(Layout.raw(UNIT, DAY))), SHA256)
            .ranges(List.of(new RangeResult(0, 1_250, 1_056_293, ROWS, REJECTS, List.of(GOOD, BAD))))
            .firstRejects(FIRST)
            .steps(List.of("scale speed_kmh × 1 + 0"))
            .time(LedgerEntry.LANDED, TIME.plusMillis(40))
            .time(LedgerEntry.SEALED, TIME.plusSeconds(2))
            .codedNotes(NOTES)
            .companions(
                    List.of(new KeptCompanion(
                            "plan",
                            "run-0417.yaml",
                            Layout.raw(UNIT, DAY) + "/companion-plan",
                            912,
                            TIME,
                            "cd".repeat(32))),
                    Map.of("plan.driver", "Иванов", "plan.tyres.pressure_bar", "2.4"))
            .build();

    static final LedgerEntry FAILED = entry(UNIT)
            .content(Optional.of(RawCopy.single(Layout.raw(UNIT, DAY))), SHA256)
            .failed(new LedgerEntry.Failure("landing", "unclosed-quote", UNCLOSED))
            .supersedes(Optional.of(1))
            .build();

    static final LedgerEntry ASKING = entry(UNIT)
            .failed(new LedgerEntry.Failure(
                    "sealing",
                    Question.REASON,
                    "which?",
                    Message.text("which?"),
                    Optional.of(new Question(
                            Question.Kind.TOTAL,
                            "",
                            "1f",
                            Message.text("which?"),
                            List.of(new Question.Choice(
                                    "keep",
                                    Message.text("keep it"),
                                    List.of("Day"),
                                    List.of(List.of("2026-02-01"))))))))
            .answers(Map.of("date-order:day@1f", "DMY"))
            .layout(Optional.of(Json.read("""
     {"format": "CSV", "charset": "UTF-8", "answers": {"date-order:day@1f": "DMY"}, "tables": [{
       "syntax": {"kind": "DELIMITED", "signs": ";"}, "fields": {"count": 2, "columns": [1, 0]},
       "lines": {"header": 3, "leftOut": [{"kind": "TITLE", "count": 2, "first": [1, 2]}]},
       "spellings": {"day": {"order": "DMY"}}, "total": {"line": 9, "verdict": "DISAGREES"}}]}
     """.getBytes(StandardCharsets.UTF_8), TableLayout.class)))
            .build();

    static final LedgerEntry DUPLICATE = entry(UNIT)
            .content(Optional.empty(), SHA256)
            .duplicateOf("0123456789abcdef-g2")
            .build();

    static final LedgerEntry CORRECTION = entry(UNIT)
            .content(Optional.of(RawCopy.single(Layout.raw(UNIT, DAY))), SHA256)
            .correction()
            .codedNotes(CORRECTED)
            .build();

    static final LedgerEntry WITHDRAWN = entry(UNIT)
            .content(Optional.empty(), SHA256)
            .withdrawn()
            .codedNotes(List.of(WITHDRAWAL))
            .build();

    /** A file that was sealed with others: their tar holds its raw copy, their parts its rows. */
    static final UnitRef MANY = new UnitRef(FILE.dataset(), "u0123456789abcdef");

    static final LedgerEntry AMONG_OTHERS = entry(MANY)
            .content(Optional.of(new RawCopy(Layout.raw(MANY, DAY) + "/originals-0123456789abcdef.tar", 1_536)), SHA256)
            .ranges(List.of(new RangeResult(0, 37, 5_120, ROWS, REJECTS, List.of(GOOD, BAD))))
            .firstRejects(FIRST)
            .time(LedgerEntry.LANDED, TIME.plusMillis(40))
            .time(LedgerEntry.SEALED, TIME.plusSeconds(2))
            .build();

    private static LedgerEntry.Builder entry(UnitRef unit) {
        return LedgerEntry.of(unit, FILE)
                .version(1_056_293, TIME)
                .contract("1.0.0", "ed".repeat(32))
                .time(LedgerEntry.ARRIVED, TIME);
    }

    /** A file that is reported before it is taken. */
    public static final EventData.FileArrived WAITING = new EventData.FileArrived(
            FILE,
            1_056_293,
            TIME,
            ArrivalState.WAITING,
            Message.of("wait.companions").with("files", List.of("run-0417.yaml")));

    private static final Document PDF = new Document("pdf", "vehicle-recording/run-0417.pdf", 48_211, "ab".repeat(32));

    /** All data, in the order of the event types. */
    public static final List<EventData> DATA = List.of(
            new EventData.FileArrived(FILE, 1_056_293, TIME, ArrivalState.WHOLE, Optional.empty()),
            new EventData.FileLanded(FILE, 1_056_293, SHA256, Layout.raw(UNIT, DAY), 1),
            new EventData.FileProgress(FILE, 1, 1, 3000),
            new EventData.FileValidated(FILE, ROWS, REJECTS, FIRST, Message.inEnglish(NOTES), NOTES, Optional.empty()),
            new EventData.FilePreprocessed(FILE, 2990, 0, List.of()),
            new EventData.FileSealed(
                    FILE, ROWS, "1.0.0", Layout.ledger(UNIT), List.of(GOOD.path()), List.of(BAD.path())),
            new EventData.FileCleared(
                    FILE, "archived", Message.of("inbox.archived").with("folder", "archive/vehicle-recording")),
            new EventData.FileCorrected(FILE, Message.inEnglish(CORRECTED), CORRECTED),
            new EventData.FileWithdrawn(FILE, WITHDRAWAL, TIME),
            new EventData.FileFailed(FILE, "landing", "unclosed-quote", UNCLOSED),
            new EventData.MountChanged(
                    "var/inbox", MountState.DEAD, Message.of("inbox.gone").with("path", "var/inbox")),
            new EventData.ServiceChanged(
                    "report",
                    ServiceState.DOWN,
                    Message.of("service.down").with("effect", Message.of("service.report.effect"))),
            new EventData.DatasetsChanged(3, List.of(new EventData.Dataset("vehicle-recording", "Vehicle recording"))),
            new EventData.ReportReady(
                    "recording-summary-" + FILE.key(),
                    "vehicle-recording",
                    "recording-summary",
                    Optional.of(FILE),
                    LocalDate.of(2025, 4, 17),
                    LocalDate.of(2025, 4, 17),
                    "Vehicle recording: run-0417.csv",
                    "Recording 0417",
                    1,
                    List.of(PDF),
                    Optional.empty()),
            new EventData.ReportFailed(
                    "cmd-1",
                    "climate-daily",
                    Optional.empty(),
                    Message.of("report.timeout").with("seconds", 600),
                    Optional.of("c-1")),
            new EventData.ReportDelivered("recording-summary-" + FILE.key(), "vehicle-recording", "telegram", "4711"),
            new EventData.Command(
                    "report",
                    Map.of("dataset", "climate-daily", "from", "2012-01-01", "to", "2012-12-31"),
                    "telegram:4711"),
            new EventData.CommandResult(
                    "c-1",
                    Outcome.DONE,
                    Message.of("command.resume.done").with("dataset", "climate-daily"),
                    Optional.of("resume"),
                    Optional.of("climate-daily")),
            new EventData.RedeployStep(
                    "c-2",
                    "redeploy",
                    DeploymentStep.STOPPED,
                    "0.2.0-1f0c3d5e7a9b",
                    2,
                    "0.1.0-9b8a7c6d5e4f",
                    2,
                    Optional.of("hdfs://namenode:8020/landfall/flink/savepoints/c-2/savepoint-1f0c3d-5e7a9b0c1d2e"),
                    Optional.of(Message.of("deploy.stopped").english()),
                    1_840,
                    Message.of("deploy.stopped")));

    private Examples() {}

    static StageEvent event(EventData data) {
        return StageEvent.ofFile(FILE, TIME, data);
    }
}
