package io.landfall.chaos.load;

import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.hdfs.JsonHttpClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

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
        new Retry(patience, RETRY_DELAY).await(page.toString(), () -> Optional.of(open(page)));
        opened++;
    }

    private JsonHttpClient.Answer open(URI page) throws IOException, InterruptedException {
        JsonHttpClient.Answer answer = http.get(page);
        if (!answer.isOk()) {
            throw new IOException("status " + answer.status());
        }
        return answer;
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
