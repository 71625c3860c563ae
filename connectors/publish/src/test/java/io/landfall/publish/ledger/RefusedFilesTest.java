package io.landfall.publish.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.publish.TargetGaps;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.TableWidth;
import io.landfall.publish.PublishedRowsFixture;
import io.landfall.publish.folder.FolderTarget;
import io.landfall.publish.postgres.PostgresTarget;
import io.landfall.publish.targets.Target;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that a target refuses is set aside alone. */
class RefusedFilesTest extends PublishedRowsFixture {
    private static final String ROWS = "SELECT n FROM landfall.wells_north ORDER BY n";

    private Instant now = Instant.EPOCH;
    private PublishLedger ledger;

    @BeforeEach
    void startsAPublisher() {
        ledger = new PublishLedger(files.client(), () -> now);
    }

    /** Publishes in PostgreSQL; returns what is reported. */
    private List<String> problems() throws Exception {
        try (PostgresTarget target = postgres()) {
            return problems(target);
        }
    }

    private List<String> problems(Target target) throws Exception {
        ledger.round(target);
        return Message.inEnglish(ledger.problems());
    }

    private void add(FileRef file, String select) throws Exception {
        seal(file, rows(file, select));
    }

    private static String columns(int count, String pattern) {
        return IntStream.range(0, count)
                .mapToObj(i -> pattern.replace("#", "c" + i))
                .collect(Collectors.joining(", "));
    }

    private void forbidNegativeNumbers() throws Exception {
        add(file("a.csv", 1), "1 AS n");
        assertThat(problems()).isEmpty();
        execute("ALTER TABLE landfall.wells_north ADD CONSTRAINT positive CHECK (n > 0)");
    }

    @Test
    void publishesTheOtherFilesOfAUnitAndForgetsWithdrawnOnes() throws Exception {
        forbidNegativeNumbers();
        UnitRef unit = new UnitRef("wells-north", "u0123456789abcdef");
        List<FileRef> many =
                Stream.of("2", "-3", "4", "5", "-6").map(name -> file(name, 1)).toList();
        Part shared = part(
                Part.Kind.CURATED,
                Layout.curated(unit, DAY, 0),
                many.stream()
                        .map(file -> "SELECT " + file.name() + " AS n, 1 AS _row, " + of(file))
                        .collect(Collectors.joining(" UNION ALL ")));
        seal(unit, many.stream().map(file -> entry(unit, file, shared)).toList());
        add(file("later.csv", 1), "7 AS n");

        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("PostgreSQL lacks the rows of wells-north from -3, -6: ")
                .contains("positive");
        assertThat(read(ROWS)).containsExactly("1", "2", "4", "5", "7");
        assertThat(read("SELECT name, rows FROM landfall.files WHERE status = 'unpublished'"))
                .containsExactlyInAnyOrder("-3|0", "-6|0");

        withdraw(file("-3", 2));
        assertThat(problems()).singleElement().asString().contains("from -6: ");
        add(file("-6", 2), "6 AS n");
        assertThat(problems()).isEmpty();

        startsAPublisher();
        assertThat(problems()).isEmpty();
        assertThat(read(ROWS)).containsExactly("1", "2", "4", "5", "6", "7");
        assertThat(round()).as("nothing stays due").isZero();
    }

    @Test
    void removesSupersededRowsAndTriesAgainAfterAPause() throws Exception {
        forbidNegativeNumbers();
        add(file("a.csv", 2), "-1 AS n");
        assertThat(problems()).hasSize(1);
        assertThat(read(ROWS)).isEmpty();

        execute("ALTER TABLE landfall.wells_north DROP CONSTRAINT positive");
        add(file("b.csv", 1), "2 AS n");
        assertThat(problems()).hasSize(1);
        now = now.plus(Duration.ofHours(1));
        assertThat(problems()).isEmpty();
        assertThat(read(ROWS)).containsExactly("-1", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{property: landfall.series, value: additions}, "})
    void notesTheGapOfAVersionUntilItIsClosed(String series) throws Exception {
        String yaml =
                new String(contract("{database: true}", "{name: n, logicalType: integer}"), StandardCharsets.UTF_8);
        apply(
                1,
                yaml.replace("customProperties: [", "customProperties: [" + series)
                        .getBytes(StandardCharsets.UTF_8));
        forbidNegativeNumbers();
        add(file("b.csv", 1), "-1 AS n");
        problems();
        new GapNotes(files.client()).update(List.of(ledger.gaps()));
        WebHdfsFiles stored = new WebHdfsFiles(files.client());
        assertThat(TargetGaps.read(stored, "wells-north")).singleElement().satisfies(gap -> {
            assertThat(gap.version()).isEqualTo(file("b.csv", 1).key());
            assertThat(gap.inWords().english())
                    .startsWith("PostgreSQL lacks the rows of this file: ")
                    .contains("positive");
        });

        withdraw(file("b.csv", 2));
        problems();
        new GapNotes(files.client()).update(List.of(ledger.gaps()));
        assertThat(TargetGaps.datasets(stored)).isEmpty();
    }

    @Test
    void triesAgainAtOnceWhenTheRulesChange() throws Exception {
        forbidNegativeNumbers();
        FileRef file = file("b.csv", 1);
        seal(
                file,
                part(
                        Part.Kind.CURATED,
                        Layout.curated(UnitRef.of(file), DAY, 0),
                        "SELECT unnest([2, -2]) AS n, unnest([1, 2]) AS _row, " + of(file)));
        assertThat(problems()).hasSize(1);
        publish(1, "{every: 2}");
        assertThat(problems()).isEmpty();
        assertThat(read(ROWS)).containsExactly("1", "2");
    }

    @Test
    void keepsADatasetThatIsTooWideInTheOutbox(@TempDir Path outbox) throws Exception {
        assertThat(warning(901, "integer")).get().asString().contains("too wide for PostgreSQL: it has 901 columns");
        publish(1, "{files: [csv]}");
        add(file("a.csv", 1), columns(901, "7 AS #"));
        assertThat(problems()).singleElement().asString().contains("there are 901 columns", "database: false");
        assertThat(ledger.problems().get(0).in("ru"))
                .startsWith("PostgreSQL: нет строк набора wells-north из a.csv: столбцов – 901");

        new PublishLedger(files.client()).round(new FolderTarget(outbox, "en"));
        assertThat(outbox.resolve("wells-north/rows/a.csv")).content().endsWith("c900\n" + "7,".repeat(900) + "7\n");
        publish(2, "{files: [csv], database: false}");
        assertThat(problems()).isEmpty();
    }

    private static Optional<Message> warning(int count, String type) {
        byte[] contract = contract("{database: true}", columns(count, "{name: #, logicalType: " + type + "}"));
        return TableWidth.warning(ContractReader.read("wells-north.odcs.yaml", contract));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "336 | string | 'twenty-three characters'",
                "618 | number, physicalType: 'decimal(18,2)' | 1234567890123456.78"
            })
    void warnsOfWidthsAtWhichPostgresqlRefusesRows(int safe, String type, String largest) throws Exception {
        assertThat(warning(safe, type)).isEmpty();
        assertThat(warning(safe + 1, type)).get().asString().contains("may be too wide");
        add(fileOf("safe", "full.csv"), columns(safe, largest + " AS #"));
        add(file("full.csv", 1), columns(safe + 10, largest + " AS #"));
        add(file("sparse.csv", 1), largest + " AS c0");
        assertThat(problems())
                .singleElement()
                .asString()
                .contains("wells-north from full.csv: a row needs more than the 8 KB");
        assertThat(read("SELECT count(*) FROM landfall.safe, landfall.wells_north"))
                .containsExactly("1");
    }

    @Test
    void setsAsideFilesWithMissingOrDamagedParts() throws Exception {
        seal(file("lost.csv", 1), new Part(Part.Kind.CURATED, "curated/none.parquet", 1, 1));
        Files.writeString(hdfs.resolve("damaged.parquet"), "no Parquet at all");
        seal(file("torn.csv", 1), new Part(Part.Kind.CURATED, "damaged.parquet", 1, 1));
        add(file("whole.csv", 1), "1 AS n");
        List<String> reported = problems();
        assertThat(reported)
                .satisfiesExactly(
                        lost -> assertThat(lost).contains("lost.csv: stored rows are missing on HDFS"),
                        torn -> assertThat(torn).contains("torn.csv: writing fails"));
        assertThat(read(ROWS)).containsExactly("1");
        startsAPublisher();
        assertThat(problems())
                .as("the same text, so that the chat does not repeat it")
                .isEqualTo(reported);
    }

    @Test
    void namesEveryAffectedDatasetInOneEvent() throws Exception {
        List<String> datasets =
                IntStream.range(10, 30).mapToObj(i -> "station-" + i).toList();
        for (String dataset : datasets) {
            seal(fileOf(dataset, "a.csv"), new Part(Part.Kind.CURATED, "curated/none.parquet", 1, 1));
        }
        problems();
        ServiceChanged event = new ServiceChanged("publish", ServiceState.FAILING, LagNotes.note(ledger.problems()));
        assertThat(event.detail()).contains(datasets);
        assertThat(event.coded().in("ru")).contains(datasets).doesNotContain("rows");
    }

    @Test
    void setsAsideAFileThatTheOutboxRefuses(@TempDir Path outbox) throws Exception {
        publish(1, "{files: [csv, xlsx]}");
        Target target = new FolderTarget(outbox, "en");
        Path folder = outbox.resolve("wells-north/rows");
        add(file("a.csv", 1), "1 AS n");
        assertThat(problems(target)).isEmpty();
        Files.delete(folder.resolve("a.csv"));
        Files.createDirectories(folder.resolve("a.csv/mine"));

        add(file("a.csv", 2), "2 AS n");
        add(file("b.csv", 1), "3 AS n");
        assertThat(problems(target))
                .singleElement()
                .asString()
                .startsWith("The outbox lacks the rows of wells-north from a.csv");
        assertThat(folder.resolve("a.xlsx")).doesNotExist();
        assertThat(folder.resolve("b.csv")).content().endsWith("n\n3\n");

        withdraw(file("a.csv", 3));
        assertThat(problems(target)).isEmpty();
        assertThat(folder.resolve("a.csv/mine")).exists();
    }

    @Test
    void writesTheOtherMonthsIfOneIsRefused(@TempDir Path outbox) throws Exception {
        publish(1, "{files: [csv], month: day}");
        Target target = new FolderTarget(outbox, "en");
        Path january = Files.createDirectories(outbox.resolve("wells-north/rows/2026-01.csv"));
        add(file("a.csv", 1), "unnest([DATE '2026-01-05', DATE '2026-02-05']) AS day");
        assertThat(problems(target)).singleElement().asString().contains("wells-north", "2026-01.csv");
        assertThat(january.resolveSibling("2026-02.csv")).content().endsWith("2026-02-05\n");

        Files.delete(january);
        now = now.plus(Duration.ofHours(1));
        assertThat(problems(target)).isEmpty();
        assertThat(january).content().endsWith("2026-01-05\n");
    }
}
