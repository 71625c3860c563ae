package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.contract.layout.FileRef;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Fifty people look through more than a hundred thousand files, each with a click a second. */
@Isolated("It loads the database that other tests share.")
class ManyReadersTest {
    private static final int READERS = 50;
    private static final int CLICKS = 10;

    private static final long FILES = 131_072;

    /** PostgreSQL's own count. It may lack the last second of each connection, and includes earlier tests that had this database. */
    private static final String ROWS_READ = """
            select (select sum(seq_tup_read) from pg_stat_user_tables where relid = 'landed_file'::regclass)
              + (select sum(idx_tup_read) from pg_stat_user_indexes where relid = 'landed_file'::regclass)""";

    /** Adds files in forty datasets and all states, in the lists that {@link io.landfall.bot.state.file.FileGroup} defines. */
    private static final List<String> MANY_FILES = List.of(
            """
            insert into landed_file (file_key, file_id, dataset, name, stage, finished_at, rows_read, rows_stored,
              rows_quarantined, body, in_all, in_attention, in_working, in_stored)
            select id || '-g1', id, 'dataset-' || n % 40, name, its_stage, finished_at, rows_read, rows_stored,
              rejected, body, true, its_stage = 'FAILED' or rejected > 0, its_stage = 'LANDED', its_stage = 'SEALED'
            from landed_file, (
              select n, lpad(n::text, 16, '0') as id, case when n % 10 = 0 then 4 else 0 end as rejected,
                case when n % 20000 = 1 then 'LANDED' when n % 50 = 0 then 'FAILED' else 'SEALED' end as its_stage
              from generate_series(1, 131071) as n) as added""",
            "delete from file_count",
            "insert into file_count select dataset, count(*), count(*) filter (where in_attention),"
                    + " count(*) filter (where in_working), count(*) filter (where in_stored)"
                    + " from landed_file group by dataset",
            "analyze"); // PostgreSQL does so by itself within a minute

    private static final HttpClient BROWSER = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    @Test
    @SuppressWarnings("SystemOut") // what it measured
    @Tag("long")
    void answersAllOfThem() throws Exception {
        try (LoneBot bot = new LoneBot(folder)) {
            long ofEarlierTests = rowsRead(bot);
            FileRef file = TestEvents.file("weather.csv");
            bot.take(TestEvents.wholeWay(file));
            bot.database.change(transaction -> MANY_FILES.forEach(transaction::update));
            List<String> pages = List.of(
                    "/",
                    "/?show=attention",
                    "/?dataset=dataset-7",
                    "/?show=working",
                    "/?from=50",
                    "/files/" + file.key());
            try (WebServer server = bot.bot.pages(0)) {
                URI address = URI.create("http://127.0.0.1:" + server.port());
                for (String page : pages) {
                    read(address.resolve(page));
                }
                new TreeMap<>(read(address, pages)).forEach((page, millis) -> {
                    List<Long> sorted = millis.stream().sorted().toList();
                    long median = sorted.get(sorted.size() / 2);
                    System.out.println(page + ": median " + median + " ms, 95 % below "
                            + sorted.get(sorted.size() * 95 / 100) + " ms");
                });
            }
            long rows = rowsRead(bot) - ofEarlierTests;
            System.out.println(rows + " rows were read");
            // The setup reads all files once. If one of the pages did, that would be over 80 times.
            assertThat(rows).isBetween(FILES, 10 * FILES);
        }
    }

    private static long rowsRead(LoneBot bot) {
        return bot.database.inTransaction(transaction ->
                transaction.first(ROWS_READ, row -> row.getLong(1)).orElseThrow());
    }

    /** How long each page took, in milliseconds. */
    private static Map<String, List<Long>> read(URI address, List<String> pages) throws Exception {
        ScheduledExecutorService readers = Executors.newScheduledThreadPool(READERS);
        try {
            Map<String, List<Future<Long>>> clicks = new TreeMap<>();
            for (int click = 0; click < READERS * CLICKS; click++) {
                String page = pages.get(click % pages.size());
                clicks.computeIfAbsent(page, any -> new ArrayList<>())
                        .add(readers.schedule(
                                () -> read(address.resolve(page)), click * 1_000L / READERS, TimeUnit.MILLISECONDS));
            }
            Map<String, List<Long>> millis = new TreeMap<>();
            for (Map.Entry<String, List<Future<Long>>> page : clicks.entrySet()) {
                List<Long> times = new ArrayList<>();
                for (Future<Long> click : page.getValue()) {
                    times.add(click.get());
                }
                millis.put(page.getKey(), times);
            }
            return millis;
        } finally {
            readers.shutdownNow();
        }
    }

    private static long read(URI page) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        HttpResponse<String> answer =
                BROWSER.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).isEqualTo(200);
        return (System.nanoTime() - begin) / 1_000_000;
    }
}
