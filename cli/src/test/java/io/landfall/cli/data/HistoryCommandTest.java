package io.landfall.cli.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.cli.CommandTree;
import io.landfall.cli.context.LocalContext;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.store.ContractSet;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import io.landfall.servers.FolderAsHdfs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryCommandTest {
    private static final Instant AT = Instant.parse("2026-04-02T09:30:00Z");
    private static final FileRef FILE = new FileRef("sales", FileRef.idOf("sales", "a.csv"), 1, "a.csv");

    @TempDir
    private Path root;

    @BeforeEach
    void aFileArrivesIsTouchedRenamedAndWithdrawn() throws IOException {
        write(Upgrade.marker(), "");
        write(
                Layout.contractSet(1),
                Json.text(new ContractSet(1, AT, "", List.of(), Map.of("sales", "one"), Optional.empty())));
        write(Layout.contract("sales", "one"), """
                {apiVersion: v3.1.0, kind: DataContract, id: sales, version: 1.0.0, status: active,
                 schema: [{name: rows, properties: [{name: amount, logicalType: number}]}],
                 customProperties: [{property: landfall.senders, value: [{name: Nord, id: North}]}]}
                """);
        Version read = Version.of(
                LedgerEntry.of(UnitRef.of(FILE), FILE)
                        .time(LedgerEntry.SEALED, AT)
                        .build(),
                Version.Facts.ofSender("North"));
        Version first = read.with(read.decision().to(Decision.Status.ACCEPTED, ""));
        Version renamed = first.movedTo(new FileRef("sales", FileRef.idOf("sales", "march.csv"), 1, "march.csv"));
        Change.Cause arrival = new Change.Cause(Change.Kind.ARRIVAL, "", AT, "", Message.NONE, 0);
        commit(1, arrival, List.of(), first, effect(3, 0, "4210.00"));
        commit(2, arrival, List.of(first), first, Effect.NONE);
        commit(3, arrival, List.of(first), renamed, Effect.NONE);
        commit(
                4,
                new Change.Cause(Change.Kind.WITHDRAWAL, "", AT, "web:Anna", Message.text("a draft"), 0),
                List.of(renamed),
                renamed.with(renamed.decision().to(Decision.Status.WITHDRAWN, "")),
                effect(0, 3, "-4210.00"));
    }

    @Test
    void listsWhatMattersToPeoplePageByPage() throws IOException {
        assertThat(run(0, "history sales --limit 2")).isEqualTo("""
                4  Nord, March 2026: 3 rows removed, Amount −4,210.00, by Anna
                   2026-04-02 09:30 UTC  Withdrawn: a draft
                   march.csv (version 1, now withdrawn)

                3  Nord: no row changes
                   2026-04-02 09:30 UTC  Renamed from a.csv
                   march.csv (version 1, now withdrawn)

                ./landfall history sales --before 3 lists older changes
                ./landfall undo sales <change> takes one back
                """);
        assertThat(run(0, "history sales --before 3"))
                .startsWith("1  Nord, March 2026: 3 rows added")
                .doesNotContain("./landfall");
    }

    @Test
    void printsTheExactEffectAsJson() throws IOException {
        JsonNode json = Json.mapper().readTree(run(0, "history sales --json"));
        assertThat(json.findValuesAsText("number")).containsExactly("4", "3", "1");
        assertThat(json.findValuesAsText("canUndo")).containsExactly("true", "false", "false");
        assertThat(json.findValuesAsText("difference")).containsExactly("-4210.00", "4210.00");
        assertThat(json.has("nextBefore")).isFalse();
    }

    @Test
    void refusesAnUnknownDatasetAndAWrongLimit() throws IOException {
        assertThat(run(2, "history sale")).contains("there is no dataset 'sale'");
        assertThat(run(2, "history sales --limit 0")).contains("--limit must be from 1 to 1000");
    }

    private static Effect effect(long added, long removed, String amount) {
        return new Effect(List.of(new Effect.Slice(
                "North",
                "2026-03",
                Optional.empty(),
                added,
                0,
                removed,
                List.of(new Effect.Difference("amount", "Amount", "", new BigDecimal(amount))))));
    }

    private void commit(long number, Change.Cause cause, List<Version> before, Version after, Effect effect)
            throws IOException {
        write(
                HistoryLayout.change("sales", number),
                Json.text(new Change(
                        number, cause, "one", List.of(), List.of(after), before, List.of(), List.of(), effect)));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    private String run(int exitCode, String line) throws IOException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        try (FolderAsHdfs hdfs = new FolderAsHdfs(root)) {
            Map<String, String> settings = Map.of(
                    Setting.VAR.variable(),
                    root.resolve("var").toString(),
                    Setting.PORT_WEBHDFS.variable(),
                    Integer.toString(hdfs.address().getPort()));
            assertThat(new CommandTree(new LocalContext(new Home(root), settings, new Terminal(out, out, false, false)))
                            .run(line.split(" ", -1)))
                    .as(() -> printed.toString(StandardCharsets.UTF_8))
                    .isEqualTo(exitCode);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }
}
