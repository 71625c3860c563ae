package io.landfall.rows.inspection;

import io.landfall.contract.dataset.Companion;
import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.message.Message;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The parameters that the companions of one file give it, in the job and in {@code try}. */
public final class CompanionParameters {
    private final Map<String, Present> present = new HashMap<>();

    private record Present(String fileName, IoSupplier<InputStream> content) {}

    /** Adds a companion, in the place of an earlier one of that name in the contract. */
    public void add(String companion, String fileName, IoSupplier<InputStream> content) {
        present.put(companion, new Present(fileName, content));
    }

    /**
     * The values by {@code <companion>.<key>}.
     *
     * @throws UnreadableFileException if a required companion is missing, or one breaks its conditions
     */
    public Map<String, String> read(List<Companion> declared, String charsetOfFile) throws IOException {
        Map<String, String> parameters = new TreeMap<>();
        for (Companion companion : declared) {
            Present file = present.get(companion.name());
            if (file == null && companion.required()) {
                throw new UnreadableFileException(
                        "missing-companion", Message.of("companion.missing").with("suffix", companion.suffix()));
            }
            if (file != null && !companion.parameters().isEmpty()) {
                try (InputStream in = file.content().get()) {
                    byte[] content = in.readNBytes(ParameterFile.MAX_BYTES + 1);
                    parameters.putAll(ParameterFile.read(companion, file.fileName(), content, charsetOfFile));
                }
            }
        }
        return parameters;
    }

    boolean has(Companion companion) {
        return present.containsKey(companion.name());
    }
}
