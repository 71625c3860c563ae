package io.landfall.engine.worker;

import java.io.IOException;

/** The name under which releases up to 1.3 started the bot's worker. */
final class WorkerMain {
    private WorkerMain() {}

    public static void main(String[] arguments) throws IOException {
        io.landfall.drafting.worker.WorkerMain.main(arguments);
    }
}
