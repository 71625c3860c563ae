package io.landfall.local.mount;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds files in the cloud with one request for each folder. */
final class Listings {
    private final CloudFiles cloud;
    private final Map<Path, Map<Path, CloudFiles.Entry>> folders = new HashMap<>();

    Listings(CloudFiles cloud) {
        this.cloud = cloud;
    }

    Optional<CloudFiles.Entry> find(Path path) throws IOException, InterruptedException {
        Path folder = Objects.requireNonNullElse(path.getParent(), CloudFiles.TOP);
        Map<Path, CloudFiles.Entry> files = folders.get(folder);
        if (files == null) {
            files = cloud.list(folder);
            folders.put(folder, files);
        }
        return Optional.ofNullable(files.get(path));
    }
}
