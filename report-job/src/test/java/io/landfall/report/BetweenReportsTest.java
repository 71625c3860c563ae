package io.landfall.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BetweenReportsTest {
    private final AtomicLong uses = new AtomicLong(1);
    private final List<String> done = new ArrayList<>();
    private final BetweenReports pause = new BetweenReports(
            uses::get,
            () -> {
                uses.incrementAndGet();
                done.add("warm up");
            },
            () -> done.add("collect"));

    @Test
    void warmsUpOnceIfNoReportWaited() {
        pause.run();
        pause.run();
        assertThat(done).containsExactly("warm up", "collect");
    }

    @Test
    void aRealReportReplacesTheWarmUp() {
        uses.incrementAndGet();
        pause.run();
        pause.run();
        uses.incrementAndGet();
        pause.run();
        assertThat(done).containsExactly("collect", "collect");
    }
}
