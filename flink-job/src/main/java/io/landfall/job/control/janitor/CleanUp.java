package io.landfall.job.control.janitor;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import java.io.IOException;
import java.time.Duration;

/** {@code janitor}: removes debris that is old enough, and says what it was. */
public final class CleanUp implements Handler {
    private final Janitor janitor;
    private final Duration age;

    /**
     * Cleans with this janitor.
     *
     * @param age of debris, unless a command says otherwise
     */
    public CleanUp(Janitor janitor, Duration age) {
        this.janitor = janitor;
        this.age = age;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        Duration older = order.find(Argument.OLDER).orElse(age);
        if (older.compareTo(Janitor.YOUNGEST) < 0) {
            throw new RefusedException(Message.of("janitor.too-young")
                    .with("minutes", Janitor.YOUNGEST.toMinutes())
                    .with("seconds", older.toSeconds()));
        }
        return janitor.sweep(older, order.isOn(Argument.DRY_RUN)).answer();
    }
}
