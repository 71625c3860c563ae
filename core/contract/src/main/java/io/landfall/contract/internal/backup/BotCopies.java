package io.landfall.contract.internal.backup;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.layout.Layout;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** The copies of the bot's database on HDFS. A backup asks for one with an empty file, which the bot deletes after the copy. */
public final class BotCopies {
    public static final String REQUESTS = "control/bot-copy-requests";
    public static final String ENDING = ".sql.gz";

    /** In the name of a copy that the bot wrote after its last transaction. */
    public static final String FINAL = "-final";

    /** How often the bot looks for requests. */
    public static final Duration POLL = Duration.ofSeconds(3);

    private static final Duration STOPPED_TIMEOUT = POLL.multipliedBy(3);
    private static final long CHECK_MILLIS = 200;

    private BotCopies() {}

    /** The names of the copies, the oldest first. */
    public static List<String> names(WebHdfs hdfs) throws IOException, InterruptedException {
        return hdfs.list(Layout.BOT_COPIES).stream()
                .map(WebHdfs.Entry::name)
                .filter(name -> !name.startsWith(".") && name.endsWith(ENDING))
                .sorted()
                .toList();
    }

    /** Asks for a copy. Returns whether HDFS now has all that the bot committed before this call, or there never was a bot. */
    public static boolean refresh(WebHdfs hdfs, Duration timeout) throws IOException, InterruptedException {
        if (names(hdfs).isEmpty()) {
            return true;
        }
        String request = REQUESTS + "/" + UUID.randomUUID();
        hdfs.writeNew(request, new byte[0]);
        long begin = System.nanoTime();
        while (hdfs.modified(request).isPresent()) {
            long waited = System.nanoTime() - begin;
            // A bot that has just started needs some time to replace its final copy.
            if (waited > timeout.toNanos() || (waited > STOPPED_TIMEOUT.toNanos() && isStopped(hdfs))) {
                hdfs.delete(request);
                return isStopped(hdfs);
            }
            Thread.sleep(CHECK_MILLIS);
        }
        return true;
    }

    private static boolean isStopped(WebHdfs hdfs) throws IOException, InterruptedException {
        List<String> names = names(hdfs);
        return names.get(names.size() - 1).contains(FINAL);
    }
}
