package io.landfall.job.landing;

import io.landfall.contract.internal.event.CommandReplays;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.Optional;

/**
 * What is kept on HDFS of each command, so that the same command given again, or carried out again after a failure,
 * does nothing new. A command's id is external text, so a hash of it stands in the paths.
 */
public final class CommandLog {
    private final Hdfs hdfs;

    public CommandLog(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** Folder of what is kept of a command, below the HDFS root. */
    public static String folder(String commandId) {
        return CommandReplays.folder(commandId);
    }

    /** What was kept under a name of ours, if it was. */
    public <T> Optional<T> read(String commandId, String name, Class<T> type) throws IOException {
        return hdfs.read(path(commandId, name)).map(json -> Json.read(json, type));
    }

    /** Keeps a value, unless one is kept already; gives what is kept. */
    public <T> T keep(String commandId, String name, T value, Class<T> type) throws IOException {
        if (hdfs.writeNew(path(commandId, name), Json.bytes(value))) {
            return value;
        }
        return read(commandId, name, type)
                .orElseThrow(() -> new IOException(path(commandId, name) + " was removed while it was read"));
    }

    /** Works a value out, or refuses the command. */
    public interface Planning<T> {
        T plan() throws IOException, RefusedException;
    }

    /** What was kept under a name. Only the first time is it worked out, and then kept. */
    public <T> T once(String commandId, String name, Class<T> type, Planning<T> planning)
            throws IOException, RefusedException {
        Optional<T> before = read(commandId, name, type);
        return before.isPresent() ? before.get() : keep(commandId, name, planning.plan(), type);
    }

    private static String path(String commandId, String name) {
        return folder(commandId) + "/" + name + ".json";
    }
}
