package io.landfall.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BetweenReportsTest {
    private final AtomicLong uses = new AtomicLong(1);
    private final List<String> done = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private final BetweenReports pause = new BetweenReports(
            uses::get,
            () -> {
                uses.incrementAndGet();
                done.add("warm up");
            },
            () -> done.add("collect"),
            () -> now);

    @Test
    void warmsUpOnceAfterAMinuteWithoutAReport() {
        now = now.plusSeconds(59);
        pause.run();
        assertThat(done).isEmpty();

        now = now.plusSeconds(1);
        pause.run();
        pause.run();
        assertThat(done).containsExactly("warm up", "collect");
    }

    @Test
    void aRealReportReplacesTheWarmUp() {
        now = now.plusSeconds(60);
        uses.incrementAndGet();
        pause.run();
        pause.run();
        uses.incrementAndGet();
        pause.run();
        assertThat(done).containsExactly("collect", "collect");
    }
}
