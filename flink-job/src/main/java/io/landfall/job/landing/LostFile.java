package io.landfall.job.landing;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.rows.hdfs.BlockMissingException;
import io.landfall.rows.hdfs.ChecksumException;
import io.landfall.rows.hdfs.Hdfs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Separates two kinds of exceptions: data of one file are missing or damaged on HDFS, which fails this file; or HDFS does
 * not answer, and every file waits. A missing block is of the second kind, since its DataNode may come back.
 */
public final class LostFile {

    private LostFile() {}

    /**
     * The reason why a file fails.
     *
     * @param stage the stage that met the exception
     * @throws IOException the exception itself, if it does not concern one file only
     */
    public static Failure failure(String stage, Exception e) throws IOException {
        if (e instanceof UnreadableFileException unreadable) {
            return unreadable.failure(stage);
        }
        if (e instanceof FileNotFoundException) {
            return new Failure(stage, "missing-on-hdfs", Message.of("file.lost").with("error", firstLine(e)));
        }
        if (e instanceof InvalidContractException) {
            return new Failure(
                    stage, "contract", Message.of("file.contract-unreadable").with("error", firstLine(e)));
        }
        if (isDamage(e)) {
            return new Failure(
                    stage, "damaged-on-hdfs", Message.of("file.damaged").with("error", firstLine(e)));
        }
        if (e instanceof RuntimeException defect) {
            throw defect;
        }
        throw e instanceof IOException infrastructure ? infrastructure : new IOException(e);
    }

    /**
     * The reason why a file can't be processed again. A missing block fails it too: the one who asked can ask again, while
     * what comes by itself waits for the DataNode.
     *
     * @throws IOException the exception itself, if it does not concern one file only
     */
    public static Failure ofReprocess(RawCopy copy, IOException e) throws IOException {
        if (e instanceof BlockMissingException || e instanceof ChecksumException) {
            return new Failure(
                    "landing", "block-missing", Message.of("file.block-missing").with("path", copy.path()));
        }
        return failure("landing", e);
    }

    /** Whether HDFS answers, but no DataNode has a block of the file. */
    public static boolean isOfMissingBlock(IOException e) {
        return e instanceof BlockMissingException;
    }

    /** Reads a small JSON file of ours; one that is damaged counts as missing. */
    public static <T> Optional<T> read(Hdfs hdfs, String path, Class<T> type) throws IOException {
        return hdfs.read(path).flatMap(unlessDamaged(json -> Json.read(json, type)));
    }

    /** The same way to read; it gives nothing if the bytes are damaged. */
    public static <T> Function<byte[], Optional<T>> unlessDamaged(Function<byte[], T> reader) {
        return bytes -> {
            try {
                return Optional.of(reader.apply(bytes));
            } catch (UncheckedIOException e) {
                return Optional.empty();
            }
        };
    }

    private static boolean isDamage(Exception e) {
        return e instanceof UncheckedIOException && e.getCause() instanceof JsonProcessingException;
    }

    /** Messages from the NameNode bring its stack trace along. */
    private static String firstLine(Exception e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }
}
