package io.landfall.job.contracts;

import io.landfall.contract.event.StageEvent;
import io.landfall.job.arrival.ArrivalNotice;
import io.landfall.job.arrival.ArrivalNotice.UnknownFile;
import io.landfall.job.blocking.BlockingAsyncFunction;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import java.nio.file.Path;
import java.util.List;
import org.apache.flink.streaming.api.functions.async.AsyncFunction;

/** The function for the graph that looks at files which no contract claims. */
public final class ProposeContracts {
    private ProposeContracts() {}

    /** Says what each unknown file waits for; other notices give nothing. */
    public static AsyncFunction<ArrivalNotice, StageEvent> forUnknownFiles(
            JobSettings settings, JobContracts contracts) {
        return new BlockingAsyncFunction<>(settings, 1, hdfs -> {
            UnknownFiles unknown = new UnknownFiles(contracts, hdfs, Path.of(settings.inbox()));
            return notice -> notice instanceof UnknownFile file
                    ? unknown.examine(file).stream().toList()
                    : List.of();
        });
    }
}
