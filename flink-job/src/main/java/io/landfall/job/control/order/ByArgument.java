package io.landfall.job.control.order;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.refusal.RefusedException;
import java.io.IOException;

/** A verb with two meanings, of which an argument chooses one. */
public record ByArgument(Argument<?> argument, Handler with, Handler without) implements Handler {

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        Handler meant = order.arguments().containsKey(argument.key()) ? with : without;
        return meant.carryOut(order);
    }
}
