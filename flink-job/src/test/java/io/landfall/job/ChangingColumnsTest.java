package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.internal.columns.HeaderTimeline.Spelling;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ContractStore;
import io.landfall.job.arrival.FolderAtRest;
import io.landfall.job.control.Control;
import io.landfall.job.direct.DirectJob;
import io.landfall.job.direct.Progress;
import io.landfall.rows.export.JoinParts;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that change the columns and types of their dataset, through all stages in one process. */
class ChangingColumnsTest {
    private static final String DATASET = "hires";
    private static final String HEADER = "Day,Tool,Depot,Fee\n";
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: hires
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: day, physicalName: Day, logicalType: date, required: true}
                  - {name: tool, physicalName: Tool, logicalType: string}
                  - {name: depot, physicalName: Depot, logicalType: integer}
                  - {name: fee, physicalName: Fee, logicalType: integer}
            customProperties:
              - {property: landfall.filePattern, value: ['*.csv', '*/*.csv']}
            """;
    private static final String SERIES = """
              - {property: landfall.reading, value: ask}
              - {property: landfall.series, value: additions}
            """;

    @TempDir
    private Path folder;

    @TempDir
    private Path scratch;

    private final Set<String> unsent = new HashSet<>();

    @SuppressWarnings("NullAway.Init") // each test starts it with its contract
    private DirectJob job;

    @AfterEach
    void closes() {
        job.close();
    }

    private void start(String properties) throws Exception {
        job = new DirectJob(folder, scratch, new Progress() {
            @Override
            public void begin(int files, long bytes) {}

            @Override
            public void advance(long bytes) {}
        });
        job.apply(new ContractReader.Document("a.odcs.yaml", (CONTRACT + properties).getBytes(StandardCharsets.UTF_8)));
        send("jan.csv", HEADER + "2026-01-05,Drill,4,100\n");
    }

    private void put(String name, String text) throws Exception {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
        unsent.add(name);
    }

    /** Together with the files that were put before. */
    private void send(String name, String text) throws Exception {
        put(name, text);
        job.process(new FolderAtRest(folder).scan(job.contract(DATASET), unsent));
        unsent.clear();
    }

    private LedgerEntry entry(String name) throws Exception {
        return job.store().ledger().newest(DATASET, FileRef.idOf(DATASET, name)).orElseThrow();
    }

    private FileStatus status(String name) throws Exception {
        DatasetState state = History.read(job.store(), DATASET).state();
        return state.status(state.place(FileRef.idOf(DATASET, name)).orElseThrow());
    }

    /** Returns the reason of a refusal. */
    private Optional<String> carryOut(Verb verb, Map<String, String> arguments) throws Exception {
        String id = UUID.randomUUID().toString();
        Command command = new Command(verb.word(), arguments, "test");
        StageEvent event = new StageEvent(id, id, "test", Instant.now(), 0, command);
        return job
                .command(
                        DATASET,
                        (settings, contracts, threads) ->
                                Control.connect(settings, contracts, threads).carryOut(event, command))
                .stream()
                .flatMap(each -> each.data() instanceof CommandResult result && result.outcome() != Outcome.DONE
                        ? Stream.of(result.message())
                        : Stream.empty())
                .findFirst();
    }

    private void answer(String name, int choice) throws Exception {
        Question question = entry(name).question().orElseThrow();
        assertThat(carryOut(
                        Verb.ANSWER,
                        Map.of(
                                "dataset",
                                DATASET,
                                "question",
                                question.id(),
                                "choice",
                                Choices.argument(question.choices().get(choice)))))
                .isEmpty();
    }

    private List<String> rows(String columns) throws Exception {
        Path table = scratch.resolve("table.parquet");
        try (OutputStream out = Files.newOutputStream(table)) {
            new JoinParts(job.store(), job.contract(DATASET), job.counting(History.read(job.store(), DATASET)))
                    .write(out);
        }
        return RunningJob.query("SELECT " + columns + " FROM '" + table + "' ORDER BY \"Day\"");
    }

    @Test
    void aColumnWithoutValuesTakesTheTypeOfItsFirstOnesAndIsAddedUp() throws Exception {
        start(SERIES + """
                  - {property: landfall.oddValues, value: empty}
                  - {property: landfall.overview, value: {sums: [fee]}}
                """);
        String header = "Day,Tool,Depot,Fee,Amount\n";
        send("feb.csv", header + "2026-02-05,Saw,4,70,\n");
        assertThat(job.contract(DATASET).reading().open()).containsExactly("type:amount");

        send("mar.csv", header + "2026-03-05,Pump,north,90,12.50\n");

        assertThat(rows("\"Tool\", \"Amount\" * 2")).hasSize(3).last().isEqualTo("Pump|25.00");
        assertThat(job.contract(DATASET).reading().open()).isEmpty();
        assertThat(job.contract(DATASET).overview().sums()).containsExactly("fee", "amount");
    }

    @Test
    void addsColumnsAndWidensTypesWithoutAQuestion() throws Exception {
        start(SERIES);
        send("feb.csv", "Day,Tool,Depot,Fee,Hours\n2026-02-05,Saw,4,20.5,3\n");
        assertThat(entry("feb.csv").codedNotes())
                .extracting(Message::code)
                .contains("reading.new-columns", "reading.wider-numbers");
        send("mar.csv", "Day,Tool,Depot,Fee,Hours\n2026-03-05 08:30:00,Axe,4,0.125,1.5\n");

        assertThat(rows("\"Day\"::VARCHAR, \"Fee\", \"Hours\"::VARCHAR IS NULL"))
                .containsExactly(
                        "2026-01-05 00:00:00|100.000|true",
                        "2026-02-05 00:00:00|20.500|false",
                        "2026-03-05 08:30:00|0.125|false");
        assertThat(rows("\"Hours\"").subList(1, 3)).containsExactly("3.00", "1.50");
        assertThat(new ContractStore(job.store()).history())
                .extracting(set -> set.by())
                .contains("Landfall");
    }

    @Test
    void growsForAUnitOfManyFilesAndAsksAboutTwoNamesOfANewColumn() throws Exception {
        start(SERIES);
        for (int day = 10; day < 28; day++) {
            put(
                    day + ".csv",
                    "Day,Tool,Depot,Fee,Driver\n2026-02-" + day + ",Saw,4," + (day == 20 ? "0.5" : "1") + ",Kim\n");
        }
        send("28.csv", "Day,Tool,Depot,Fee,Drivers\n2026-02-28,Saw,4,1,Lee\n");
        assertThat(entry("28.csv").unit()).isEqualTo(entry("10.csv").unit());

        answer("28.csv", 0);
        assertThat(rows("\"Fee\", \"Driver\"")).hasSize(20).contains("0.50|Kim").endsWith("1.00|Lee");
    }

    @Test
    void oneAnswerReleasesFilesWithOtherQuestionsUntilItIsTakenBack() throws Exception {
        start(SERIES);
        put("feb.csv", "Day,Tools,Depot,Fee\n2026-02-05,Saw,4,200\n");
        send("mar.csv", "Day,Tools,Depot,Fees,Driver\n2026-03-05,Axe,4,300,Kim\n");
        String question = entry("mar.csv").question().orElseThrow().id();
        assertThat(entry("feb.csv").question().orElseThrow().id()).isNotEqualTo(question);

        answer("mar.csv", 0);
        send("apr.csv", "Day,Tools,Depot,Fees\n2026-04-05,Rake,4,400\n");

        assertThat(rows("\"Tool\", \"Fee\", coalesce(\"Driver\", '')"))
                .containsExactly("Drill|100|", "Saw|200|", "Axe|300|Kim", "Rake|400|");
        assertThat(carryOut(Verb.REOPEN, Map.of("dataset", DATASET, "question", question)))
                .isEmpty();
        assertThat(job.contract(DATASET).reading().aliases().values()).allMatch(List::isEmpty);
        assertThat(status("mar.csv")).isEqualTo(FileStatus.WAITS);
    }

    @Test
    void takesOneOfTwoRenamesAfterAskingAboutEach() throws Exception {
        start(SERIES);
        send("feb.csv", "Day,Tools,Depots,Fee\n2026-02-05,Saw,4,200\n");

        answer("feb.csv", 2);
        assertThat(entry("feb.csv").question().orElseThrow().subject()).isEqualTo("tool");
        answer("feb.csv", 0);
        answer("feb.csv", 1);

        assertThat(rows("\"Tool\", \"Depot\" IS NULL, \"Depots\" IS NULL"))
                .containsExactly("Drill|false|true", "Saw|true|false");
    }

    @Test
    void listsTheCheckOfColumnsOnceThereAreFilesToCompareWith() throws Exception {
        start(SERIES);
        for (int month = 2; month <= 4; month++) {
            send(month + ".csv", HEADER + "2026-0" + month + "-05,Drill,4,110\n");
        }

        assertThat(entry("jan.csv").checks()).extracting(Check::kind).doesNotContain(Check.Kind.COLUMNS_CONTINUE);
        assertThat(entry("4.csv").checks()).contains(new Check(Check.Kind.COLUMNS_CONTINUE, Check.State.HOLDS));
    }

    @Test
    void collectsHeadersAgainstTimeAndTakesOwnMatches() throws Exception {
        start(SERIES);
        put("2026-02.csv", "Day,Tools,Depot,Fee\n2026-02-05,Saw,4,200\n");
        send("2026-03.csv", "No,Day,Tools,Depot,Charge\n1,2026-03-05,Axe,4,9000\n");

        assertThat(carryOut(Verb.MATCH, Map.of("dataset", DATASET))).isEmpty();
        HeaderTimeline timeline =
                Json.read(job.store().read(HeaderTimeline.path(DATASET)).orElseThrow(), HeaderTimeline.class);
        assertThat(timeline.spellings())
                .extracting(Spelling::header, Spelling::column, Spelling::open, Spelling::periods)
                .contains(
                        tuple("Tool", "tool", false, List.of(0)),
                        tuple("Tools", "tool", true, List.of(1, 2)),
                        tuple("Fee", "fee", false, List.of(0, 1)),
                        tuple("Charge", "+", true, List.of(2)));

        for (String number : List.of("fee", "-")) {
            String matches = """
                    [{"header": "Tools", "column": "tool"}, {"header": "Charge", "column": "fee"}, {"header": "No", "column": "%s"}]""".formatted(number);
            assertThat(carryOut(
                                    Verb.ANSWER,
                                    Map.of(
                                            "dataset",
                                            DATASET,
                                            "question",
                                            timeline.question(),
                                            "choice",
                                            timeline.choice(),
                                            "changes",
                                            matches))
                            .isPresent())
                    .as("refused with %s", number)
                    .isEqualTo(number.equals("fee"));
        }
        assertThat(rows("\"Tool\", \"Fee\"")).containsExactly("Drill|100", "Saw|200", "Axe|9000");
        assertThat(job.contract(DATASET).columns()).hasSize(4);
    }

    @Test
    void keepsCodesApartInAllFiles() throws Exception {
        start(SERIES);
        send("feb.csv", HEADER + "2026-02-05,Saw,004,200\n");
        answer("feb.csv", 0);
        assertThat(rows("\"Depot\"")).containsExactly("4", "004");
    }

    @Test
    void asksOnlyOnceAboutZerosThatMeanNothing() throws Exception {
        start(SERIES);
        send("feb.csv", HEADER + "2026-02-05,Saw,004,200\n");
        answer("feb.csv", 1);
        send("north/mar.csv", HEADER + "2026-03-05,Axe,05,300\n");
        assertThat(rows("\"Depot\"")).containsExactly("4", "4", "5");
    }

    @Test
    void aStrictContractKeepsItsTypesAndIsAmberUntilSomeoneConfirms() throws Exception {
        start("  - {property: landfall.reading, value: strict}\n");
        send("feb.csv", HEADER + "2026-02-05,Saw,004,200\n2026-02-06,Saw,4,200\n2026-02-07,Saw,4,0.5\n");
        assertThat(rows("\"Depot\"")).containsExactly("4", "4", "4");
        assertThat(status("feb.csv")).isEqualTo(FileStatus.AMBER);

        carryOut(Verb.CONFIRM, Map.of("dataset", DATASET, "fileId", FileRef.idOf(DATASET, "feb.csv")));
        assertThat(status("feb.csv")).isEqualTo(FileStatus.COUNTS);
    }

    @Test
    void readsDayAndMonthByAFolderOrByAnotherFile() throws Exception {
        start(SERIES);
        send("2026-02/a.csv", HEADER + "2/3/2026,Saw,4,200\n");
        send("b.csv", HEADER + "3/4/2026,Axe,4,300\n");
        assertThat(status("b.csv")).isEqualTo(FileStatus.WAITS);
        send("c.csv", HEADER + "4/25/2026,Rake,4,400\n");
        assertThat(rows("\"Day\"::VARCHAR")).containsExactly("2026-01-05", "2026-02-03", "2026-03-04", "2026-04-25");
    }
}
