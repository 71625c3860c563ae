package io.landfall.chaos.load;

import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.hdfs.JsonHttpClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A person who opens one web page after the other. After a fault each page must come back by itself. */
public final class PagesLoad implements Load {
    private static final List<String> PAGES = List.of("/", "/datasets", "/reports", "/tables", "/system");
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final JsonHttpClient http = new JsonHttpClient();
    private final URI address;
    private final Duration patience;
    private int opened;

    /** Opens the pages of a system, each of which may be away for so long. */
    public PagesLoad(ChaosSystem system, Duration patience) {
        this.address = system.system().pageAddress();
        this.patience = patience;
    }

    @Override
    public void feed(int part, int parts) throws IOException, InterruptedException {
        URI page = address.resolve(PAGES.get(part % PAGES.size()));
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                open(page);
                return;
            } catch (IOException e) {
                if (System.nanoTime() > deadline) {
                    throw new IOException(page + " is not back after " + patience.toSeconds() + " s: " + e, e);
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_DELAY.toMillis());
            }
        }
    }

    private void open(URI page) throws IOException, InterruptedException {
        JsonHttpClient.Answer answer = http.get(page);
        if (!answer.isOk()) {
            throw new IOException("status " + answer.status());
        }
        opened++;
    }

    /** Nothing is pending: {@link #feed} has waited for each page. */
    @Override
    public List<String> wrong() {
        return List.of();
    }

    @Override
    public String amount() {
        return "pages=" + opened;
    }

    @Override
    public void close() {}
}
