package io.landfall.bench.contestant;

import io.landfall.bench.data.CaseData;
import java.io.IOException;
import java.nio.file.Path;

/** A program that is compared. It runs in its own process and is warm after its first run. */
public interface Contestant extends AutoCloseable {
    /**
     * Turns the files of a case into Parquet: good rows and bad rows apart.
     *
     * @param data what to work on
     * @param output an empty folder for the results
     * @throws IOException if it can't
     */
    Outcome run(CaseData data, Path output) throws IOException, InterruptedException;

    /** The process that does most of the work, for a profiler. */
    default long workingProcess() throws IOException {
        return ProcessHandle.current().pid();
    }

    @Override
    default void close() throws IOException {}
}
