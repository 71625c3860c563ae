package io.landfall.bot.state.database;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.internal.backup.BotCopies;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.text.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies of the bot's database on HDFS, the last few of them. A new database begins with the newest, such as after the host with the
 * database was lost, or when a backup was restored.
 */
public final class DatabaseCopies {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseCopies.class);
    private static final Duration INTERVAL = Duration.ofMinutes(2);
    private static final int KEPT = 5;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss").withZone(ZoneOffset.UTC);
    private static final String VERSION = "-v";
    private static final String ENDING = BotCopies.ENDING;

    private final WebHdfs hdfs;
    private final Clock clock;
    private Instant due = Instant.MIN;
    private boolean isHdfsAway;
    private int equalCopies;
    private String lastName = "";
    private String lastHash = "";

    public DatabaseCopies(WebHdfs hdfs, Clock clock) {
        this.hdfs = hdfs;
        this.clock = clock;
    }

    /** Copies the database if it is time or a backup asks for it, unless all copies have its rows. Returns when to look again. */
    public Duration write(Database database) throws InterruptedException {
        try {
            List<WebHdfs.Entry> requests = hdfs.list(BotCopies.REQUESTS).stream()
                    .filter(entry -> !entry.name().startsWith("."))
                    .toList();
            if (!requests.isEmpty() || !clock.instant().isBefore(due)) {
                copy(database, "");
                due = clock.instant().plus(INTERVAL);
            }
            for (WebHdfs.Entry request : requests) {
                hdfs.delete(BotCopies.REQUESTS + "/" + request.name());
            }
            isHdfsAway = false;
        } catch (IOException e) {
            // No back-off: a backup would take a silent bot for a stopped one.
            if (!isHdfsAway) {
                LOG.error("HDFS does not answer, so the database is not copied until it does", e);
            }
            isHdfsAway = true;
        }
        return BotCopies.POLL;
    }

    /** Copies the database after the bot's last transaction, for backups while it is stopped. */
    public void writeFinal(Database database) throws InterruptedException {
        try {
            copy(database, BotCopies.FINAL);
        } catch (UncheckedIOException | DatabaseException e) {
            LOG.warn("no final copy of the database; backups warn of that until the next start: {}", e.toString());
        }
    }

    /** A new name must sort last, also within one second or after the clock was set back. */
    private String nextTime() throws IOException, InterruptedException {
        String time = TIME.format(clock.instant());
        for (String name : BotCopies.names(hdfs)) {
            if (name.matches("\\d{8}T\\d{6}-.*") && name.compareTo(time) > 0) {
                time = TIME.format(TIME.parse(name.substring(0, time.length()), Instant::from)
                        .plusSeconds(1));
            }
        }
        return time;
    }

    /** HDFS may have lost a copy, or have got others from a backup. */
    private boolean isNewest(String name) throws IOException, InterruptedException {
        List<String> names = BotCopies.names(hdfs);
        return !names.isEmpty() && names.get(names.size() - 1).equals(name);
    }

    private void copy(Database database, String mark) throws InterruptedException {
        try {
            Path file = Files.createTempFile("landfall-bot-", ENDING);
            try {
                String version = database.copyTo(file).version();
                String hash = Sha256.hexOf(Files.newInputStream(file));
                boolean unchanged = hash.equals(lastHash);
                // Only when all kept copies are equal, so that what was erased stays in none of them.
                if (mark.isEmpty() && unchanged && equalCopies >= KEPT && isNewest(lastName)) {
                    return;
                }
                String name = nextTime() + mark + VERSION + version + ENDING;
                hdfs.writeNew(Layout.BOT_COPIES + "/" + name, file);
                lastName = name;
                lastHash = hash;
                equalCopies = unchanged ? equalCopies + 1 : 1;
            } finally {
                Files.delete(file);
            }
            List<String> names = BotCopies.names(hdfs);
            for (String old : names.subList(0, Math.max(0, names.size() - KEPT))) {
                hdfs.delete(Layout.BOT_COPIES + "/" + old);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the bot's database can't be copied to HDFS", e);
        }
    }

    /** Fetches the newest copy that can be read; empty if there is none. */
    public Optional<DatabaseCopy> fetch() throws IOException, InterruptedException {
        List<String> names = BotCopies.names(hdfs);
        Optional<IOException> problem = Optional.empty();
        for (int i = names.size() - 1; i >= 0; i--) {
            String name = names.get(i);
            Path file = Files.createTempFile("landfall-bot-", ENDING);
            try {
                hdfs.download(Layout.BOT_COPIES + "/" + name, file);
                LOG.info("the database is new and begins with the copy {}", name);
                String version =
                        name.substring(name.indexOf(VERSION) + VERSION.length(), name.length() - ENDING.length());
                return Optional.of(new DatabaseCopy(version, file));
            } catch (IOException e) {
                Files.delete(file);
                LOG.warn("the copy {} can't be read: {}", name, e.toString());
                problem = Optional.of(e);
            }
        }
        if (problem.isPresent()) {
            throw problem.get();
        }
        return Optional.empty();
    }
}
