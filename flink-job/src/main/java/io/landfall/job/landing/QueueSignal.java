package io.landfall.job.landing;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Notifies the tasks of this process that a unit was queued. It only saves time: the queue on HDFS is also listed without it. */
public final class QueueSignal {
    private static final List<Runnable> LISTENERS = new CopyOnWriteArrayList<>();

    private QueueSignal() {}

    /** Calls a listener, which must not block, in the thread that has queued a unit. */
    public static void subscribe(Runnable listener) {
        LISTENERS.add(listener);
    }

    public static void unsubscribe(Runnable listener) {
        LISTENERS.remove(listener);
    }

    public static void raise() {
        LISTENERS.forEach(Runnable::run);
    }
}
