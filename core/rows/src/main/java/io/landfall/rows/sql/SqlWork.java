package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.SqlAnswer.Mistake;
import io.landfall.rows.sql.SqlAnswer.Rejected;
import io.landfall.rows.sql.SqlAnswer.Stored;
import io.landfall.rows.sql.SqlViews.Written;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The main class of a {@link SqlProcess}: lets the SQL of a contract go over the typed rows of one file. */
public final class SqlWork {
    /** The ledger counts the rows of each rule. */
    private static final int MOST_RULES = 100;

    /** The process ends after this time without work. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final Path folder;
    private final SqlRequest request;
    private final BitSet rejected = new BitSet();
    private final Set<String> rules = new HashSet<>();

    private SqlWork(Path folder, SqlRequest request) {
        this.folder = folder;
        this.request = request;
    }

    /** Reads the folder of each request from a line of its input, and ends when the input does. */
    @SuppressWarnings("SystemOut") // its log
    public static void main(String[] arguments) throws SQLException, IOException {
        // Loading their classes takes about as long as unpacking the engine.
        CompletableFuture<Void> classes = CompletableFuture.runAsync(() -> {
            Json.mapper().readerFor(SqlRequest.class);
            Json.bytes(SqlAnswer.of(Mistake.general(Message.NONE)));
        });
        SqlEngine.trusted().close();
        classes.join();
        BlockingQueue<Path> folders = new LinkedBlockingQueue<>();
        Thread work = new Thread(null, () -> serve(folders), "sql", SideBySide.STACK);
        work.setUncaughtExceptionHandler((thread, problem) -> {
            System.err.println(problem); // the parent reads it
            Runtime.getRuntime().halt(1);
        });
        work.start();
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .map(Path::of)
                .forEach(folders::add);
        Runtime.getRuntime().halt(1);
    }

    private static void serve(BlockingQueue<Path> folders) {
        try {
            Path folder = folders.poll(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            while (folder != null) {
                work(folder);
                folder = folders.poll(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            }
            Runtime.getRuntime().halt(0);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void work(Path folder) {
        try {
            SqlRequest request = Json.read(Files.readAllBytes(folder.resolve(SqlProcess.REQUEST)), SqlRequest.class);
            Path whole = folder.resolve(SqlProcess.ANSWER + ".part");
            Files.write(whole, Json.bytes(answer(folder, request)));
            Files.move(whole, folder.resolve(SqlProcess.ANSWER));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Carries out a request in this process, which nothing protects from SQL that means harm. */
    static SqlAnswer answer(Path folder, SqlRequest request) throws IOException {
        try {
            return new SqlWork(folder, request).answer();
        } catch (SqlMistakeException e) {
            return SqlAnswer.of(e.mistake());
        } catch (FormulaException e) {
            return SqlAnswer.of(Mistake.of(e.mistake(), request.scope().names()));
        } catch (SQLException e) {
            return SqlAnswer.of(Mistake.general(SqlEngine.message(e)));
        }
    }

    private SqlAnswer answer() throws SQLException, IOException, SqlMistakeException {
        Files.createDirectories(folder.resolve(SqlProcess.OUT));
        if (request.preview().isPresent()) {
            Files.write(folder.resolve(SqlProcess.PREVIEW), Json.bytes(PreviewQuery.answer(folder, request)));
            return new SqlAnswer(List.of(), List.of(), List.of(), List.of());
        }
        try (SqlViews all = SqlViews.open(folder, request, request.inputs(), request.memory());
                OutputStream out = Files.newOutputStream(folder.resolve(SqlProcess.REJECTED))) {
            if (request.isCheck()) {
                all.check();
                new RunFigures(all.engine(), request, all.from()).check();
                return new SqlAnswer(List.of(), List.of(), List.of(), List.of());
            }
            boolean isWhole =
                    all.keepsResult() || request.isShared() || request.inputs().size() == 1 || !all.isRowByRow();
            List<Written> written = new ArrayList<>();
            if (isWhole) {
                written.addAll(all.computeAll());
                writeRejected(all, out);
            } else {
                written.addAll(sideBySide(out));
            }
            ProveRows proof = new ProveRows(folder, request);
            List<Stored> stored = proof.stored(all.typed(), written, rejected);
            all.tables();
            List<Message> notes = new ArrayList<>(all.results(stored));
            notes.addAll(all.warnings());
            proof.checkTexts();
            return new SqlAnswer(List.of(), all.problems(stored), notes, stored);
        }
    }

    /** Computes shares of the typed parts in engines of their own. */
    private List<Written> sideBySide(OutputStream out) throws SQLException, IOException, SqlMistakeException {
        List<String> inputs = request.inputs();
        // the checks of the contract read whole rows
        Set<String> unchanged = request.sql().checks().isEmpty() ? SqlViews.unchanged(folder, request) : Set.of();
        List<Written> written = new ArrayList<>();
        record Computed(SqlViews views, List<Written> written) {}
        SideBySide.each(
                List.of(0, 1),
                share -> {
                    List<String> its = inputs.subList(share * inputs.size() / 2, (share + 1) * inputs.size() / 2);
                    SqlViews views = SqlViews.open(folder, request, its, request.memory() / 2);
                    return new Computed(views, views.compute(inputs.size() + share, unchanged));
                },
                computed -> {
                    try (SqlViews views = computed.views()) {
                        writeRejected(views, out);
                    }
                    written.addAll(computed.written());
                });
        return written;
    }

    /** Writes the rejected rows down, and remembers their numbers. */
    private void writeRejected(SqlViews views, OutputStream out) throws SQLException, IOException, SqlMistakeException {
        if (views.rejects()) {
            int before = rejected.length();
            try (PreparedStatement select = views.rejected();
                    ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    write(rows, before, out);
                }
            }
        }
    }

    private void write(ResultSet rows, int before, OutputStream out)
            throws SQLException, IOException, SqlMistakeException {
        if (rows.getLong(1) < Math.max(1, before) || rows.getLong(1) > request.rows()) {
            throw ProveRows.unknown(rows.getLong(1));
        }
        if (rules.add(SqlEngine.text(rows, 2)) && rules.size() > MOST_RULES) {
            throw new SqlMistakeException(
                    Mistake.general(Message.of("sql.many-rules").with("max", MOST_RULES)));
        }
        rejected.set((int) rows.getLong(1));
        out.write(Json.bytes(new Rejected(
                rows.getLong(1), SqlEngine.text(rows, 2), SqlEngine.text(rows, 3), SqlEngine.text(rows, 4))));
        out.write('\n');
    }
}
