package io.landfall.cli.contracts;

import io.landfall.cli.context.ToolContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** {@code ./landfall try --watch}: tries a contract again whenever it, or something that lies beside it, is saved. */
final class WatchTool {
    private static final long LOOK_AGAIN_MILLIS = 200;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final ToolContext context;
    private final Path contract;

    WatchTool(ToolContext context, Path contract) {
        this.context = context;
        this.contract = contract;
    }

    /** Carries out a trial, and prints what comes of it, mistakes too. */
    interface Trial {
        void run();
    }

    /** Goes on until the process or the thread is ended. */
    void run(Trial trial) throws IOException {
        Map<Path, String> tried = Map.of();
        while (!Thread.currentThread().isInterrupted()) {
            Map<Path, String> now = versions();
            if (!now.equals(tried)) {
                tried = now;
                context.out()
                        .println((Boolean.getBoolean("landfall.tty") ? "\u001b[H\u001b[2J" : "") + "── "
                                + TIME.format(context.clock().instant().atZone(ZoneId.systemDefault()))
                                + " ── " + contract.getFileName() + " ── Ctrl+C ends it");
                trial.run();
            }
            try {
                Thread.sleep(LOOK_AGAIN_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Length and time of the contract and all that lies beside it. */
    private Map<Path, String> versions() throws IOException {
        String name = String.valueOf(contract.getFileName());
        String dataset = name.substring(0, name.indexOf('.') + 1);
        Map<Path, String> versions = new HashMap<>();
        try (Stream<Path> files = Files.list(contract.toAbsolutePath().resolveSibling("."))) {
            for (Path file : files.filter(
                            file -> String.valueOf(file.getFileName()).startsWith(dataset))
                    .filter(Files::isRegularFile)
                    .toList()) {
                versions.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
            }
        }
        return versions;
    }
}
