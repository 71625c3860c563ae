package io.landfall.contract.internal.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads from HDFS which files are on their way. */
public final class OpenFiles {
    private static final String CLAIM = ".claim";
    private static final String POINTER = ".json";

    private OpenFiles() {}

    /**
     * A file that is claimed and not sealed yet.
     *
     * @param landed whether it has landed
     */
    public record OpenFile(String fileId, int generation, String name, boolean landed) {}

    public static List<OpenFile> of(LedgerFiles hdfs, String dataset) throws IOException {
        List<OpenFile> files = new ArrayList<>();
        for (String folder : List.of(Layout.queue(dataset), Layout.queueOfMany(dataset))) {
            Set<String> names = new HashSet<>(hdfs.names(folder));
            for (String name : names) {
                String id = name.replace(CLAIM, "");
                if (name.endsWith(CLAIM) && UnitRef.isId(id)) {
                    Optional<byte[]> claim = hdfs.read(folder + "/" + name); // sealed meanwhile if it is gone
                    if (claim.isPresent()) {
                        add(claim.get(), names.contains(id + POINTER), files);
                    }
                }
            }
        }
        return files;
    }

    private static void add(byte[] claim, boolean landed, List<OpenFile> files) throws IOException {
        for (JsonNode claimed : Json.mapper().readTree(claim).path("files")) {
            JsonNode file = claimed.path("file");
            files.add(new OpenFile(
                    file.path("fileId").asText(),
                    file.path("generation").asInt(1),
                    file.path("name").asText(),
                    landed));
        }
    }
}
