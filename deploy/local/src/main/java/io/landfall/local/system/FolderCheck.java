package io.landfall.local.system;

import io.landfall.contract.settings.Setting;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/** Checks that the folder of a setting can be used. */
final class FolderCheck {
    private FolderCheck() {}

    /** What is wrong with the folder, and what to do. */
    static Optional<String> problem(LocalSettings settings, Setting setting) {
        Path folder = settings.path(setting);
        boolean written = setting == Setting.OUTBOX || setting == Setting.VAR;
        return problem(folder, written).map(problem -> setting.variable() + "=" + folder + ": " + problem);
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
