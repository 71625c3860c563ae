package io.landfall.drafting.draft;

import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The threads on which a draft reads several files at once. */
final class FileThreads {
    /** Each thread may hold a whole workbook. */
    private static final int MAX_THREADS = 4;

    /** What is done with each file. */
    interface Work<T> {
        T of(SourceFile file) throws IOException;
    }

    private FileThreads() {}

    /** The caller shuts them down. */
    static ExecutorService start() {
        return Executors.newFixedThreadPool(
                Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()));
    }

    /** The results in the order of the files, or the failure of the first file that has one. */
    static <T> List<T> each(List<SourceFile> files, Work<T> work) throws IOException {
        List<T> results = new ArrayList<>();
        if (files.size() < 2 || !files.stream().allMatch(FileThreads::isText)) {
            for (SourceFile file : files) {
                results.add(work.of(file));
            }
            return results;
        }
        ExecutorService threads = start();
        try {
            for (Future<T> result : files.stream()
                    .map(file -> threads.submit(() -> work.of(file)))
                    .toList()) {
                results.add(result.get());
            }
            return results;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the draft was stopped");
        } finally {
            threads.shutdownNow();
        }
    }

    /** By its name. All rows of a workbook may need most of the heap. */
    static boolean isText(SourceFile file) {
        return FileKind.of(file.name()).extension().matches("(?i)csv|tsv|txt");
    }
}
