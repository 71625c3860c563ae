package io.landfall.rows.sql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Shares two slots among the SQL of all datasets; each may take the memory that the settings allow. If both run long and other
 * work waits, one is preempted. Repeated work is not preempted again, and never holds both slots. Safe for several threads.
 */
public final class SqlSlots {
    private static final int SLOTS = 2;
    private static final Duration SLOW = Duration.ofSeconds(10);

    private final List<Slot> waiting = new ArrayList<>();
    private final List<Slot> running = new ArrayList<>();

    /** Joins the queue, with new work or with work that was preempted. */
    public synchronized Slot request(boolean isRepeated) {
        Slot slot = new Slot(isRepeated);
        waiting.add(slot);
        grant();
        return slot;
    }

    private synchronized void grant() {
        for (Slot slot : List.copyOf(waiting)) {
            if (running.size() < SLOTS && !(slot.isRepeated && running.stream().anyMatch(other -> other.isRepeated))) {
                waiting.remove(slot);
                running.add(slot);
            }
        }
        notifyAll();
    }

    /** A place in the queue, and then the right to run. */
    public final class Slot implements AutoCloseable {
        private final boolean isRepeated;

        private Slot(boolean isRepeated) {
            this.isRepeated = isRepeated;
        }

        boolean isGranted() {
            synchronized (SqlSlots.this) {
                return running.contains(this);
            }
        }

        /** Returns when its work may run. */
        public void await() throws InterruptedException {
            synchronized (SqlSlots.this) {
                while (!isGranted()) {
                    SqlSlots.this.wait();
                }
            }
        }

        /** Whether its work must end after so much processor time. Of two, that is the later one, which loses less. */
        public boolean isPreempted(Duration work) {
            synchronized (SqlSlots.this) {
                List<Slot> candidates =
                        running.stream().filter(slot -> !slot.isRepeated).toList();
                return !candidates.isEmpty()
                        && equals(candidates.get(candidates.size() - 1))
                        && work.compareTo(SLOW) > 0
                        && waiting.stream().anyMatch(slot -> !slot.isRepeated);
            }
        }

        @Override
        public void close() {
            synchronized (SqlSlots.this) {
                waiting.remove(this);
                running.remove(this);
                grant();
            }
        }
    }
}
