package io.landfall.bot.upload;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.layout.InboxNames;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.Worker;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.ZipException;

/** Puts a zip of several tables into the inbox as a new folder, whole or not at all. Any other zip stays one file. */
final class ZipUpload {
    private final InboxFolder inbox;
    private final Worker worker;

    ZipUpload(InboxFolder inbox, Worker worker) {
        this.worker = worker;
        this.inbox = inbox;
    }

    /**
     * Takes the zip that was sent for a path below the inbox.
     *
     * @param isNew whether it was sent for a new dataset
     * @throws ZipException if a file in it is damaged or has a name that the inbox can't have, or if it expands too much
     */
    void put(String path, InputStream content, boolean isNew) throws IOException, InterruptedException {
        String parent = path.substring(0, path.lastIndexOf('/') + 1);
        String hidden = parent + InboxNames.UPLOAD + UUID.randomUUID();
        try {
            inbox.put(hidden + "/sent", content);
            Optional<String> top = unpack(hidden + "/sent", hidden + "/files/");
            if (top.isEmpty()) {
                publish(inbox.resolve(hidden + "/sent"), path, isNew);
                return;
            }
            String folder = top.get().isEmpty() ? path.substring(0, path.lastIndexOf('.')) : parent + top.get();
            publish(inbox.resolve(hidden + "/files"), free(folder), isNew);
        } finally {
            FolderTree.remove(inbox.resolve(hidden));
        }
    }

    /** Returns the folder in which all its files are, which may be none; empty if it is not unpacked. */
    private Optional<String> unpack(String sent, String into) throws IOException, InterruptedException {
        try {
            return worker.ask(inbox.unpacking(sent, into)).topOrThrow();
        } catch (NoAnswerException e) {
            throw new IOException("the worker did not unpack " + sent, e);
        }
    }

    /** A name in the inbox itself may be that of a dataset, whose folder has another. */
    private String free(String folder) {
        String name = folder;
        for (int number = 2; inbox.has(name) || inbox.has(name + "/"); number++) {
            name = folder + " (" + number + ")";
        }
        return name;
    }

    private void publish(Path whole, String path, boolean isNew) throws IOException {
        if (isNew) {
            inbox.markAsNew(path);
        }
        inbox.announce(path, whole);
        Files.move(whole, inbox.resolve(path), StandardCopyOption.REPLACE_EXISTING);
    }
}
