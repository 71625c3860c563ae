package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.ReportFailed;
import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ContractSet;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clock stands at noon on 1 March 2026 when the bot looks first. */
class SchedulesTest {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: climate-daily
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: a, logicalType: string}
            """;

    private static final String EXPECTS = CONTRACT + """
            slaProperties:
              - {property: timeOfAvailability, value: 09:00}
              - {property: landfall.files, value: 'north_{yyyy-MM-dd}.csv', description: North office}
              - {property: landfall.files, value: 'south_{yyyy-MM-dd}.csv'}
            customProperties:
              - property: landfall.report
                value: {form: data-quality, onSeal: false, onDelivery: true}
            """;

    private final List<StageEvent> published = new ArrayList<>();
    private NameNodeStub hdfs;
    private LoneBot lone;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        hdfs = new NameNodeStub();
        lone = new LoneBot(folder, hdfs.address(), LoneBot.CHAT);
    }

    @AfterEach
    void end() {
        lone.close();
        hdfs.close();
    }

    @Test
    void saysWhichFilesAreMissingAndReportsWhenTheLastOneCame() throws Exception {
        apply(1, EXPECTS);
        look();
        lone.clock.pass(Duration.ofHours(20));
        look();
        assertThat(published).as("it is 8 o'clock").isEmpty();

        lone.clock.pass(Duration.ofHours(2));
        look();
        look();
        assertThat(published)
                .hasSize(1)
                .first()
                .satisfies(event -> assertThat(event.data())
                        .isInstanceOfSatisfying(
                                ServiceChanged.class,
                                changed -> assertThat(changed.detail())
                                        .isEqualTo(
                                                "expected by 2026-03-02 09:00 UTC: north_2026-03-01.csv – North office;"
                                                        + " south_2026-03-01.csv")));
        assertThat(lone.messenger.shown)
                .last()
                .asString()
                .contains("Files of “Daily climate” for 2026-03-01 🟡 are missing", "expected by 2026-03-02 09:00 UTC");

        store("north_2026-03-01.csv", 1);
        look();
        assertThat(published).hasSize(1);
        store("south_2026-03-01.csv", 1);
        look();
        look();
        assertThat(published).hasSize(3);
        assertThat(commands())
                .as("the form counts the days on which files came")
                .containsExactly(Map.of("dataset", "climate-daily", "from", "2026-03-01", "to", "2026-03-02"));
        assertThat(lone.messenger.shown).anyMatch(message -> message.contains("all files are there"));

        store("south_2026-03-01.csv", 2);
        look();
        assertThat(commands()).as("others may follow").hasSize(1);
        lone.clock.pass(Duration.ofSeconds(30));
        look();
        look();
        assertThat(commands()).hasSize(2).last().isEqualTo(Map.of("dataset", "climate-daily", "revised", "true"));
    }

    @Test
    void whatIsNoLongerExpectedIsNotMissing() throws Exception {
        apply(1, EXPECTS);
        look();
        lone.clock.pass(Duration.ofDays(1));
        look();
        apply(2, CONTRACT);
        look();

        assertThat(lone.messenger.shown).last().asString().contains("they are no longer expected");
    }

    @Test
    void asksForReportsWhenItIsTimeAndSaysWhenThereIsNone() throws Exception {
        apply(1, CONTRACT + """
                customProperties:
                  - property: landfall.report
                    value: {form: data-quality, onSeal: false, schedule: 0 8 * * MON Europe/Moscow}
                """);
        look();
        lone.clock.pass(Duration.ofDays(1));
        look();
        look();
        assertThat(commands())
                .containsExactly(Map.of("dataset", "climate-daily", "from", "2026-02-23", "to", "2026-03-01"));

        String id = published.get(0).id();
        lone.take(List.of(new StageEvent(
                "failed",
                "climate-daily",
                StageEvent.REPORT_JOB,
                lone.clock.instant(),
                0,
                new ReportFailed("r-1", "climate-daily", Optional.empty(), "there are no rows", Optional.of(id)))));
        assertThat(lone.messenger.shown).last().asString().contains("No report of", "there are no rows");
    }

    private List<Map<String, String>> commands() {
        return published.stream()
                .filter(event -> event.data() instanceof Command)
                .map(event -> ((Command) event.data()).arguments())
                .toList();
    }

    /** Everything that the bot publishes comes back to it. */
    private void look() throws Exception {
        lone.bot.parts.watchDatasets.look();
        List<StageEvent> now = new ArrayList<>();
        lone.bot.publishEvents(now::add).publishWaiting();
        published.addAll(now);
        lone.take(now);
    }

    private void store(String name, int generation) throws Exception {
        FileRef file = new FileRef("climate-daily", FileRef.idOf("climate-daily", name), generation, name);
        Duration since = Duration.between(TestEvents.BEGIN, lone.clock.instant());
        for (StageEvent event : TestEvents.wholeWay(file)) {
            lone.take(List.of(new StageEvent(
                    event.id(),
                    event.key(),
                    event.source(),
                    event.time().plus(since),
                    event.sequence(),
                    event.data())));
        }
    }

    private void apply(int number, String contract) throws Exception {
        String sha256 = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(contract.getBytes(StandardCharsets.UTF_8)));
        hdfs.write(Layout.contract("climate-daily", sha256), contract);
        hdfs.write(
                Layout.contractSet(number),
                new ContractSet(
                        number, Instant.EPOCH, "anna", List.of(), Map.of("climate-daily", sha256), Optional.empty()));
    }
}
