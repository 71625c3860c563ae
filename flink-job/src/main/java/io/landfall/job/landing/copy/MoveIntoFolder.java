package io.landfall.job.landing.copy;

import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Moves files of the inbox into the folder of a new dataset. Done again, it does nothing. */
public final class MoveIntoFolder {
    private final InboxReader inbox;

    /** Moves files of this inbox. */
    public MoveIntoFolder(String inbox) {
        this.inbox = new InboxReader(inbox);
    }

    /**
     * Makes the dataset's folder, and moves files into it. Their own top folder is left out of the new path.
     *
     * @param files paths below the inbox
     * @return how many were moved; those that are gone, or whose new name is taken, are not
     */
    public int move(String dataset, List<String> files) throws IOException {
        int moved = 0;
        try {
            Files.createDirectories(inbox.path("", dataset));
            for (String file : files) {
                Path source = inbox.path("", file);
                Path target = inbox.path(dataset, file.substring(file.indexOf('/') + 1));
                if (Files.exists(source) && !Files.exists(target)) {
                    Files.createDirectories(target.getParent());
                    Files.move(source, target);
                    moved++;
                }
            }
        } catch (InaccessibleException e) {
            throw new IOException(e);
        }
        return moved;
    }
}
