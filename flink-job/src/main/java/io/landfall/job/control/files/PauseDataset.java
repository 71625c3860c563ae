package io.landfall.job.control.files;

import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** {@code pause}: from now on the files of a dataset land, and wait on HDFS. */
public final class PauseDataset implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final Clock clock;

    public PauseDataset(JobContracts contracts, Hdfs hdfs, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.clock = clock;
    }

    /** What a pause's marker says, for people. */
    record Pause(String by, Instant since, String command) {}

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        Pause pause = new Pause(
                Order.shortened(order.requestedBy()),
                clock.instant().truncatedTo(ChronoUnit.SECONDS),
                Order.shortened(order.id()));
        Message paused = Message.of("command.pause.done").with("dataset", dataset);
        if (hdfs.writeNew(Layout.pause(dataset), Json.bytes(pause))) {
            return Answer.done(paused);
        }
        Optional<Pause> before = hdfs.read(Layout.pause(dataset)).map(json -> Json.read(json, Pause.class));
        return Answer.done(before.filter(there -> !there.command().equals(pause.command()))
                .map(there -> Message.of("command.pause.before")
                        .with("dataset", dataset)
                        .with("time", there.since())
                        .with("user", there.by()))
                .orElse(paused));
    }
}
