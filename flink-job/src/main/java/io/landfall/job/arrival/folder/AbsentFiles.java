package io.landfall.job.arrival.folder;

import io.landfall.contract.text.NameSpellings;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out which files of a dataset are not in its folder now. */
public final class AbsentFiles {
    private final Inbox inbox;

    /** Reads the inbox as this host has mounted it. */
    public AbsentFiles(String inbox, String sentinel) {
        this.inbox = new MountedInbox(Path.of(inbox), sentinel);
    }

    /**
     * Lists the folders that should have these files.
     *
     * @param names paths below it, in their {@linkplain NameSpellings#composed composed} spelling
     * @return those that it has in no spelling; empty if the mount is away, or something can't be listed
     */
    public Optional<Set<String>> among(String top, Collection<String> names, boolean needsSentinel) {
        try {
            if (!isMounted(needsSentinel)) {
                return Optional.empty();
            }
            Listing listing = new Listing(names);
            listing.read(top);
            return listing.complete && isMounted(needsSentinel) ? Optional.of(listing.absent) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // the watch reports the state of the mount
        }
    }

    private boolean isMounted(boolean needsSentinel) throws IOException {
        Inbox.Root root = inbox.root();
        return !root.empty() && (root.sentinel() || !needsSentinel);
    }

    private final class Listing implements Inbox.Visitor {
        private final Set<String> absent;
        private final Set<String> parents = new HashSet<>();
        private final Deque<String> folders = new ArrayDeque<>(List.of(""));
        private String folder = "";
        private boolean complete = true;

        Listing(Collection<String> names) {
            absent = new HashSet<>(names);
            String parent = "";
            for (String name : names) {
                int end = name.lastIndexOf('/');
                if (end > 0 && !(end == parent.length() && name.startsWith(parent))) {
                    parent = name.substring(0, end);
                    while (end > 0 && parents.add(name.substring(0, end))) {
                        end = name.lastIndexOf('/', end - 1);
                    }
                }
            }
        }

        void read(String top) throws IOException {
            while (!folders.isEmpty() && !absent.isEmpty()) {
                folder = folders.removeLast();
                String path = top + "/" + folder;
                try {
                    inbox.list(path.substring(0, path.length() - 1), this);
                } catch (NoSuchFileException e) {
                    complete &= folder.isEmpty(); // a folder below it was listed a moment ago
                }
            }
        }

        @Override
        public boolean wants(String name) {
            String path = NameSpellings.composed(folder + name);
            return absent.contains(path) || parents.contains(path);
        }

        @Override
        public void file(Inbox.Entry file) {
            absent.remove(NameSpellings.composed(folder + file.name()));
        }

        @Override
        public void folder(String name) {
            folders.add(folder + name + "/");
        }

        @Override
        public void unclear(String name, IOException why) {
            complete = false;
        }
    }
}
