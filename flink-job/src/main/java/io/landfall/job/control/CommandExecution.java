package io.landfall.job.control;

import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.StageEvent;
import io.landfall.job.blocking.BlockingWork;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.event.WorkSignal;
import io.landfall.job.landing.Claims;
import java.io.IOException;
import java.util.List;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.apache.flink.streaming.api.functions.async.RichAsyncFunction;

/**
 * Carries out the commands that are the job's, off the task's own thread, so that no checkpoint waits for them. Commands
 * that are being carried out are in the checkpoint, and are carried out again after a failure. Short commands are done
 * one after the other, in their order, and never wait for long ones.
 */
public final class CommandExecution extends RichAsyncFunction<StageEvent, Claims> {
    /** The places that its operator needs, so that waiting proofs and previews leave some for the other commands. */
    public static final int IN_FLIGHT = 3 * CommandThreads.MAX_WAITING;

    private static final long serialVersionUID = 1L;
    private static final int FILES_AT_ONCE = 4;

    private final JobSettings settings;
    private final JobContracts contracts;
    private transient Control control;
    private transient CommandThreads threads;
    private transient BlockingWork work;

    /** Works below the root of these settings, under these contracts. */
    @SuppressWarnings("NullAway.Init") // open() fills the transient fields
    public CommandExecution(JobSettings settings, JobContracts contracts) {
        this.settings = settings;
        this.contracts = contracts;
    }

    @Override
    public void open(OpenContext context) throws IOException {
        work = new BlockingWork();
        threads = new CommandThreads(work);
        control = Control.connect(settings, contracts, work.threads(FILES_AT_ONCE));
    }

    @Override
    public void asyncInvoke(StageEvent event, ResultFuture<Claims> result) {
        if (!(event.data() instanceof Command command)) {
            result.complete(List.of(new Claims(List.of(), List.of(event)))); // refused when it was read
            return;
        }
        WorkSignal.renew();
        threads.run(
                Verb.of(command.verb()).orElseThrow(),
                command.arguments(),
                () -> control.carryOut(event, command),
                () -> control.refuseAsBusy(event, command),
                result);
    }

    @Override
    @SuppressWarnings("NullAway") // open() may have failed
    public void close() throws InterruptedException {
        if (work != null) {
            work.close();
        }
    }
}
