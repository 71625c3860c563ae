package io.landfall.rows.sql;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One task's use of the {@link SqlProcess} that all tasks of this JVM with the same limits share. The files of a dataset go to any task,
 * and each would otherwise start a process of its own. The processes end with the last use.
 */
public final class SharedSqlProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedSqlProcess.class);

    /** Also the lock for all of them. */
    private static final List<SharedSqlProcess> OPEN = new ArrayList<>();

    private final Limits limits;
    private final SqlProcess process;

    private record Limits(long memory, Duration time) {}

    private SharedSqlProcess(Limits limits, SqlProcess process) {
        this.limits = limits;
        this.process = process;
    }

    /** Takes the limits of {@link SqlProcess}, and starts nothing. */
    public static SharedSqlProcess open(long memory, Duration time) {
        Limits limits = new Limits(memory, time);
        synchronized (OPEN) {
            SqlProcess process = OPEN.stream()
                    .filter(other -> other.limits.equals(limits))
                    .map(SharedSqlProcess::process)
                    .findFirst()
                    .orElseGet(() -> new SqlProcess(memory, time));
            SharedSqlProcess use = new SharedSqlProcess(limits, process);
            OPEN.add(use);
            return use;
        }
    }

    /** Starts a process while a file is still being read, if its contract computes rows. Files that only have rules seldom need one. */
    public static void expect(DatasetContract contract) {
        if (contract.sql()
                .filter(sql ->
                        !sql.text().isBlank() || !sql.evaluation().derived().isEmpty())
                .isEmpty()) {
            return;
        }
        synchronized (OPEN) {
            try {
                for (SharedSqlProcess use : OPEN) {
                    use.process.prepare(contract.dataset());
                }
            } catch (IOException e) {
                LOG.warn("no process is ready for the SQL of {}; its file will start one", contract.dataset(), e);
            }
        }
    }

    public SqlProcess process() {
        return process;
    }

    @Override
    public void close() throws IOException {
        synchronized (OPEN) {
            OPEN.remove(this);
            if (OPEN.stream().noneMatch(other -> other.limits.equals(limits))) {
                process.close();
            }
        }
    }
}
