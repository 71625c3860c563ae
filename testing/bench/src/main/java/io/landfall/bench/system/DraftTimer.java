package io.landfall.bench.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures {@code ./landfall draft} as a user waits for it: the whole command, including the start of its JVM. */
final class DraftTimer {
    private DraftTimer() {}

    /**
     * Returns the wall seconds of a draft.
     *
     * @throws IOException with the command's output if it fails
     */
    static double seconds(Path home, Path file, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(home.resolve("landfall").toString(), "draft", file.toString()));
        command.addAll(List.of(options));
        long begin = System.nanoTime();
        Process draft = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            draft.getOutputStream().close();
            String output = new String(draft.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int code = draft.waitFor();
            if (code != 0) {
                throw new IOException("./landfall draft %s ended with %d: %s".formatted(file, code, output));
            }
            return (System.nanoTime() - begin) / 1e9;
        } finally {
            draft.destroy();
        }
    }
}
