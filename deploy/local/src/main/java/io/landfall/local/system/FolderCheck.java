package io.landfall.local.system;

import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.settings.Setting;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Checks that the folder of a setting can be used. */
public final class FolderCheck {
    private static final int TIMEOUT_SECONDS = 10;

    /** A mount that hangs keeps its thread. Later checks get the same result at once, until that thread returns. */
    private static final Map<Path, CompletableFuture<Optional<String>>> UNDER_WAY = new ConcurrentHashMap<>();

    private FolderCheck() {}

    /** What is wrong with the folder, and what to do. */
    public static Optional<String> problem(LocalSettings settings, Setting setting) {
        Path folder = settings.path(setting);
        boolean written = setting == Setting.OUTBOX || setting == Setting.VAR;
        Optional<String> found = inTime(folder, written);
        if (settings.cloud().contains(folder)) {
            return found.map(
                    problem -> "the %s in %s can't be reached; ./landfall logs mount and ./landfall doctor say why"
                            .formatted(
                                    setting.name().toLowerCase(Locale.ROOT),
                                    settings.cloud().remote()));
        }
        return found.map(problem -> setting.variable() + "=" + folder + ": " + problem);
    }

    private static Optional<String> inTime(Path folder, boolean written) {
        CompletableFuture<Optional<String>> check = new CompletableFuture<>();
        CompletableFuture<Optional<String>> earlier = UNDER_WAY.putIfAbsent(folder, check);
        if (earlier != null) {
            return earlier.join();
        }
        Daemons.start("check folder", () -> {
            Optional<String> found = problem(folder, written);
            UNDER_WAY.remove(folder);
            check.complete(found);
        });
        return check.completeOnTimeout(
                        Optional.of("no answer within " + TIMEOUT_SECONDS + " s; check its mount"),
                        TIMEOUT_SECONDS,
                        TimeUnit.SECONDS)
                .join();
    }

    private static Optional<String> problem(Path folder, boolean written) {
        if (!Files.isDirectory(folder)) {
            return Optional.of(
                    Files.exists(folder, LinkOption.NOFOLLOW_LINKS)
                            ? "not a folder; correct the setting"
                            : "no such folder; make it, or mount it first");
        }
        if (!Files.isReadable(folder) || !Files.isExecutable(folder)) {
            return Optional.of("can't be read; check its permissions");
        }
        if (written && !Files.isWritable(folder)) {
            return Optional.of("can't be written; check its permissions, and how it is mounted");
        }
        return Optional.empty();
    }
}
