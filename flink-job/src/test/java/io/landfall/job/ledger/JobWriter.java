package io.landfall.job.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.text.Sha256;
import io.landfall.history.decision.HistoryModel;
import io.landfall.history.decision.HistoryModel.Content;
import io.landfall.history.decision.HistoryModel.Row;
import io.landfall.history.decision.HistoryWriter;
import io.landfall.history.decision.Step;
import io.landfall.job.arrival.FolderAtRest;
import io.landfall.job.control.Control;
import io.landfall.job.direct.DirectJob;
import io.landfall.job.direct.Progress;
import io.landfall.job.landing.Claims;
import io.landfall.job.ledger.log.Committed;
import io.landfall.job.ledger.log.UnsettledPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives a {@link DirectJob} the files and commands of a random history. DuckDB reads the rows back from the parts that the ledger names. */
final class JobWriter implements HistoryWriter {
    private static final Instant FIRST_MODIFIED = Instant.parse("2026-01-01T00:00:00Z");
    private static final String BY = "cli:owner";

    private final Path inbox;
    private final DirectJob job;
    private final String dataset;
    private final Connection duckDb;
    private final Map<Integer, String> texts = new HashMap<>();
    private final Map<String, Content> sentByHash = new HashMap<>();
    private final Map<FileRef, Content> stored = new HashMap<>();
    private final Map<String, String> textsByHash = new HashMap<>();
    private final HistoryStatements statements;
    private int commands;

    JobWriter(Path folder, Document contract, Connection duckDb) throws IOException {
        this.inbox = Files.createDirectories(folder.resolve("files"));
        this.job = new DirectJob(inbox, folder, Progress.NONE);
        this.dataset = job.apply(contract).dataset();
        this.duckDb = duckDb;
        this.statements = new HistoryStatements(job.store(), textsByHash);
    }

    @Override
    public void changeContract(Document contract) throws Exception {
        new ApplyContracts(job.store(), Clock.systemUTC()).apply(List.of(contract), BY);
        passOn(CatchUp.one(job.store(), dataset));
    }

    /** A correction leaves the sender's bytes as they were. Blank lines make the bytes of equal rows differ. */
    @Override
    public void put(String path, Content content, int modified) throws Exception {
        String text = texts.computeIfAbsent(content.bytes(), number -> content.csv() + "\n".repeat(number));
        String hash = Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
        sentByHash.putIfAbsent(hash, content);
        textsByHash.put(hash, text);
        Path file = inbox.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setLastModifiedTime(file, FileTime.from(FIRST_MODIFIED.plusSeconds(modified)));
        job.process(new FolderAtRest(inbox).scan(job.contract(dataset), Set.of(path)));
    }

    @Override
    public void correct(String path, Content content) throws Exception {
        int row = content.rows().size() / 2;
        String amount = String.valueOf(content.rows().get(row).amount());
        order(about(Verb.CORRECT, FileRef.idOf(dataset, path))
                .with(Argument.CELLS, Json.text(List.of(Map.of("line", row + 2, "column", "amount", "text", amount)))));
    }

    @Override
    public void commit(Change.Kind why, Step step) throws Exception {
        switch (step) {
            case Step.Reply reply ->
                order(Verb.ANSWER
                        .with(Argument.QUESTION, reply.question())
                        .with(Argument.CHOICE, reply.answer().word()));
            case Step.Withdraw withdraw -> order(about(Verb.WITHDRAW, withdraw.path()));
            case Step.Return back -> {
                FileRef file = generationOf(back.version());
                order(about(Verb.WITHDRAW, file.fileId()).with(Argument.RETURN, (long) file.generation()));
            }
            case Step.Restore restore -> {
                FileRef file = generationOf(restore.version());
                order(about(Verb.REINSTATE, file.fileId()).with(Argument.GENERATION, (long) file.generation()));
            }
            case Step.Undo undo ->
                order(Verb.UNDO.with(Argument.CHANGE, undo.change().number()));
            case Step.Accept accept -> order(Verb.ACCEPT.with(Argument.CHANGE, accept.held()));
            case Step.Decline decline -> order(Verb.UNDO.with(Argument.CHANGE, decline.held()));
            case Step.ClosePeriod close ->
                order(Verb.CLOSE.with(Argument.PERIOD, close.period().id()));
            case Step.ReopenPeriod reopen ->
                order(Verb.REOPEN.with(Argument.PERIOD, reopen.period().id()));
            case Step.Replace replace ->
                order(Verb.REPLACE
                        .with(Argument.FILE_ID, generationOf(replace.version()).fileId())
                        .with(Argument.OTHER, generationOf(replace.other()).fileId()));
            default -> {
                if (step instanceof Step.Presence left) {
                    String name = Commits.of(job.store())
                            .read(
                                    dataset,
                                    state -> state.place(left.path())
                                            .orElseThrow()
                                            .file()
                                            .name());
                    Files.deleteIfExists(inbox.resolve(name));
                }
                // No command notes a deletion or reviews one version.
                passOn(Commits.of(job.store())
                        .commit(dataset, Committed.cause(why, Instant.now()), List.of(step))
                        .passOn());
            }
        }
    }

    private FileRef generationOf(String id) throws IOException {
        Optional<Version> version = Commits.of(job.store()).read(dataset, state -> state.version(id));
        return version.orElseThrow().stored().file();
    }

    private static Request about(Verb verb, String fileId) {
        return verb.with(Argument.FILE_ID, fileId).with(Argument.REASON, "a mistake");
    }

    private void passOn(Claims claims) throws Exception {
        job.command(dataset, (settings, contracts, threads) -> claims);
    }

    private void order(Request request) throws Exception {
        Request whole = request.with(Argument.DATASET, dataset);
        assertThat(whole.problem()).isEmpty();
        Command command = new Command(whole.verb().word(), whole.arguments(), BY);
        String id = "command-" + ++commands;
        StageEvent event = new StageEvent(id, id, "test", Instant.now(), 0, command);
        DirectJob.Commanding carryOut = (settings, contracts, threads) ->
                Control.connect(settings, contracts, threads).carryOut(event, command);
        for (StageEvent each : job.command(dataset, carryOut)) {
            if (each.data() instanceof CommandResult result
                    && result.outcome() != Outcome.DONE
                    && !result.coded().code().equals("answer.asked-anew")) {
                assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.REFUSED);
                throw HistoryWriter.refusal(result.coded());
            }
        }
    }

    @Override
    public Optional<Change> change(long number) throws IOException {
        return new History(job.store(), dataset).change(number);
    }

    @Override
    public Content content(Version.Stored rows) {
        return stored.computeIfAbsent(rows.file(), file -> {
            Content sent = Objects.requireNonNull(sentByHash.get(rows.sha256()));
            try {
                return new Content(sent.document(), sent.bytes(), sent.modified(), sent.sender(), read(file));
            } catch (IOException | SQLException e) {
                throw new AssertionError("the rows of " + file + " can't be read", e);
            }
        });
    }

    private List<Row> read(FileRef file) throws IOException, SQLException {
        LedgerEntry entry =
                job.store().ledger().entries(UnitRef.of(file)).orElseThrow().get(0);
        String parts = entry.ranges().stream()
                .flatMap(range -> range.parts().stream())
                .map(part -> "'" + job.file(part) + "'")
                .collect(Collectors.joining(", "));
        String query = "SELECT id::INT, day - DATE '" + HistoryModel.START + "', amount::INT FROM read_parquet(["
                + parts + "], hive_partitioning = false) ORDER BY _row";
        List<Row> rows = new ArrayList<>();
        try (Statement statement = duckDb.createStatement();
                ResultSet found = statement.executeQuery(query)) {
            while (found.next()) {
                rows.add(new Row(found.getInt(1), found.getInt(2), found.getInt(3)));
            }
        }
        assertThat(entry.rows().stored()).isEqualTo(rows.size());
        return rows;
    }

    @Override
    public boolean carriesCorrections() {
        return true;
    }

    /** The ledger can name one version of a path, the latest. Its readers apply {@code sameKey} themselves. */
    @Override
    public void assertAgrees(DatasetState folded) throws IOException {
        List<Version> kept = Commits.of(job.store()).read(dataset, state -> List.copyOf(state.versions()));
        assertThat(kept).as("the writer's versions").containsExactlyInAnyOrderElementsOf(folded.versions());
        assertThat(new UnsettledPaths(job.store(), dataset).all())
                .as("unsettled paths")
                .isEmpty();

        statements.assertAddsUp(job.contract(dataset), folded);
        boolean hasSameKey = job.contract(dataset).arrival().publish().sameKey().isPresent();
        List<Version> counting = folded.versions().stream()
                .filter(version -> hasSameKey ? version.status() == Decision.Status.ACCEPTED : folded.rows(version) > 0)
                .toList();
        List<Version> latest = counting.stream()
                .filter(version -> counting.stream()
                        .noneMatch(other -> other.path().equals(version.path())
                                && other.modified().isAfter(version.modified())))
                .toList();
        assertThat(job.store().ledger().counting(dataset).stream()
                        .map(LedgerEntry::file)
                        .toList())
                .as("the generations that count in the ledger")
                .containsAll(generations(latest))
                .isSubsetOf(generations(counting));
    }

    private static List<FileRef> generations(List<Version> versions) {
        return versions.stream().map(version -> version.stored().file()).toList();
    }

    @Override
    public void close() {
        job.close();
    }
}
