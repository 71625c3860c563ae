package io.landfall.contract.internal.publish;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.util.List;

/** The versions of one dataset that count, and whose rows a target lacks. The publisher keeps this on HDFS while there are any. */
public record TargetGaps(List<Gap> gaps) {
    private static final String FOLDER = "control/gaps";
    private static final String SUFFIX = ".json";

    public TargetGaps {
        gaps = List.copyOf(gaps);
    }

    /**
     * One version in one target.
     *
     * @param target what people call it
     * @param version its id
     * @param reason what is wrong, and what to do
     */
    public record Gap(Message target, String version, Message reason) {
        /** A sentence for the page of the file. */
        public Message inWords() {
            return Message.of("publish.gap").with("target", target).with("reason", reason);
        }
    }

    public static String path(String dataset) {
        return FOLDER + "/" + dataset + SUFFIX;
    }

    public static List<Gap> read(LedgerFiles files, String dataset) throws IOException {
        return files.read(path(dataset))
                .map(json -> Json.read(json, TargetGaps.class).gaps())
                .orElse(List.of());
    }

    public static List<String> datasets(LedgerFiles files) throws IOException {
        return files.names(FOLDER).stream()
                .filter(name -> name.endsWith(SUFFIX))
                .map(name -> name.replace(SUFFIX, ""))
                .filter(FileRef::isDataset)
                .toList();
    }
}
