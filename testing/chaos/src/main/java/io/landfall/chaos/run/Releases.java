package io.landfall.chaos.run;

import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.deployer.Release;
import io.landfall.deployer.ReleaseStore;
import io.landfall.local.system.LandfallSystem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/** Releases of the job that a deployer can be asked to start. */
final class Releases {
    private Releases() {}

    /** The same job under two names, so that each can take the other's place; the second runs already. */
    static List<String> two(LandfallSystem system, Path folder) throws IOException, InterruptedException {
        Path jar = system.settings().home().jobJar();
        Path other = folder.resolve("other.jar");
        Files.copy(jar, other, StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem zip = FileSystems.newFileSystem(URI.create("jar:" + other.toUri()), Map.of())) {
            Files.writeString(zip.getPath("META-INF/landfall/other"), "another release\n");
        }
        return List.of(keep(system, other), keep(system, jar));
    }

    /** Puts a jar where the deployer finds it, and returns its name. */
    static String keep(LandfallSystem system, Path jar) throws IOException, InterruptedException {
        try {
            Release release = Release.of(jar);
            new ReleaseStore(system.webHdfs(), system.settings().var("releases")).keep(release);
            return release.id();
        } catch (RefusedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
