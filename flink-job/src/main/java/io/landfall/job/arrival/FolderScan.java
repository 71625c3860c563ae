package io.landfall.job.arrival;

import io.landfall.contract.layout.CompanionNames;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.NameSpellings;
import io.landfall.job.arrival.FolderRules.Role;
import io.landfall.job.arrival.folder.FileKey;
import io.landfall.job.arrival.folder.Inbox;
import io.landfall.rows.inspection.ChecksumFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Scans the folder of one dataset. To save memory, it keeps only the names of new and waiting files, companions and
 * checksum files until the end of their folder; if the contract declares companions, it keeps all names.
 */
final class FolderScan {
    private static final int CHECKED_AT_ONCE = 10_000;

    private final InboxScan scan;
    private final FolderRules rules;
    private final InboxMemory memory;
    private final String dataset;
    private final long begun;
    private boolean complete = true;

    FolderScan(InboxScan scan, FolderRules rules) {
        this.scan = scan;
        this.rules = rules;
        this.memory = scan.memory();
        this.dataset = rules.dataset();
        this.begun = scan.now();
    }

    /**
     * A file that this scan found.
     *
     * @param folder its folder below the dataset's, empty or ending with a slash
     */
    record Found(String folder, Inbox.Entry entry, FileKey key, long known) {
        /** Path below the dataset's folder. */
        String path() {
            return folder + entry.name();
        }
    }

    /** Scans the folder recursively. Returns whether all of it was listed. */
    boolean scan() {
        Deque<String> folders = new ArrayDeque<>(List.of(""));
        while (!folders.isEmpty()) {
            String folder = folders.removeLast();
            Directory directory = new Directory(folder, folders);
            if (list(folder, directory)) {
                directory.check();
            }
        }
        return complete;
    }

    private boolean list(String folder, Directory directory) {
        String path =
                folder.isEmpty() ? rules.folder() : rules.folder() + "/" + folder.substring(0, folder.length() - 1);
        try {
            boolean isListed = scan.list(path, directory);
            if (directory.hasUnjudged) {
                scan.pace().keepListing(path);
            }
            complete &= isListed;
            return isListed;
        } catch (NoSuchFileException | NotDirectoryException e) {
            complete = false; // it was deleted during the scan; the next scan sees that
        } catch (IOException e) {
            complete = false;
            scan.unlisted(path, e);
        }
        return false;
    }

    /** Collects the names of one folder. They are checked together after the folder is listed. */
    private final class Directory implements Inbox.Visitor {
        private final String folder;
        private final Deque<String> folders;
        private final List<Found> data = new ArrayList<>();
        private final Map<String, Found> sides = new HashMap<>();
        private final Map<String, Found> settling = new HashMap<>();
        private int toCheck;
        private boolean hasUnjudged;

        Directory(String folder, Deque<String> folders) {
            this.folder = folder;
            this.folders = folders;
        }

        @Override
        public void folder(String name) {
            scan.answered();
            folders.add(folder + name + "/");
        }

        @Override
        public void unclear(String name, IOException why) {
            complete = false;
            scan.unlisted(rules.folder() + "/" + folder + name, why);
        }

        @Override
        public void file(Inbox.Entry entry) {
            scan.answered();
            FileKey key = FileKey.of(folder + entry.name());
            boolean plain =
                    !rules.hasCompanions() && ChecksumFile.Kind.of(entry.name()).isEmpty();
            if (plain && memory.get(dataset, key) != 0 && isReported(see(key, entry))) {
                return;
            }
            Role role = rules.role(folder, entry.name());
            if (role == Role.EXCLUDED) {
                return;
            }
            Found found = new Found(folder, entry, key, see(key, entry));
            switch (role) {
                case DATA -> data(found);
                case COMPANION, CHECKSUM -> sides.put(sideName(role, entry.name()), found);
                case UNCLAIMED ->
                    scan.unclaimed(dataset, key, found.known(), rules.folder() + "/" + found.path(), entry);
                case EXCLUDED -> throw new IllegalStateException("handled above");
            }
        }

        private long see(FileKey key, Inbox.Entry entry) {
            return memory.see(dataset, key, FileKey.version(entry), scan.now());
        }

        private boolean isReported(long known) {
            return KnownFileState.state(known) == KnownFileState.REPORTED;
        }

        private void data(Found found) {
            long known = found.known();
            if (KnownFileState.state(known) == KnownFileState.UNCLAIMED) {
                memory.put(dataset, found.key(), anew(KnownFileState.SETTLING)); // its contract now matches it
                return;
            }
            hintIfLarge(found);
            if (!isReported(known) && !scan.isSettled(known) && settling.size() < CHECKED_AT_ONCE) {
                settling.put(found.entry().name(), found);
            }
            hasUnjudged |= !isReported(known) && KnownFileState.reason(known) == 0;
            if (!isReported(known) && KnownFileState.reason(known) != 0) {
                scan.waits(known);
            }
            if (rules.hasCompanions() || KnownFileState.state(known) == KnownFileState.COMPLETE) {
                data.add(found);
            } else if (!isReported(known)
                    && scan.isSettled(rules, found)
                    && scan.isDue(known)
                    && toCheck < CHECKED_AT_ONCE) {
                toCheck++;
                data.add(found);
            }
        }

        private boolean isNew(Found found) {
            return KnownFileState.state(found.known()) == KnownFileState.SETTLING
                    && KnownFileState.since(found.known()) >= begun;
        }

        private void hintIfLarge(Found found) {
            if (isNew(found)
                    && found.entry().bytes() > FormUnits.MOST_FILE_BYTES
                    && !scan.isSettled(rules, found)
                    && rules.space() == FolderRules.Space.ENOUGH) {
                memory.hint(new ArrivalNotice.SettlingFile(
                        dataset,
                        rules.contract(),
                        found.path(),
                        found.entry().bytes(),
                        InboxScan.modified(found.entry())));
            }
        }

        private long anew(int state) {
            return KnownFileState.seen(KnownFileState.begin(state, scan.now()));
        }

        /** Judges the files of a folder after all its names are known. */
        void check() {
            Set<String> stems = new HashSet<>();
            FileCompleteness settle = new FileCompleteness(scan, rules, sides);
            for (Found found : data) {
                stems.add(NameSpellings.composed(
                        CompanionNames.dataStem(found.entry().name())));
                settle.check(found);
            }
            for (Found side : sides.values()) {
                checkSide(side, stems, settle);
            }
        }

        private void checkSide(Found side, Set<String> stems, FileCompleteness settle) {
            String name = side.entry().name();
            Optional<ChecksumFile.Kind> checksum = ChecksumFile.Kind.of(name);
            if (checksum.isEmpty()) {
                String suffix = rules.companionSuffix(name).orElseThrow();
                orphan(
                        side,
                        stems.contains(NameSpellings.composed(name.substring(0, name.length() - suffix.length()))));
                return;
            }
            String of = checksum.get().dataName(name);
            FileKey key = FileKey.of(folder + of);
            long known = memory.get(dataset, key);
            boolean there = known != 0 && KnownFileState.isSeen(known);
            orphan(side, there);
            if (there && isReported(known) && !rules.hasCompanions()) {
                settle.checkReported(key, of);
            }
            Found file = settling.get(of);
            if (file != null && (isNew(file) || isNew(side))) { // each pair of versions is compared once
                scan.unlessFilesLeft(dataset, () -> settle.checkByChecksum(file));
            }
        }

        private void orphan(Found side, boolean hasData) {
            boolean standing = KnownFileState.state(side.known()) == KnownFileState.SETTLING;
            long wait = rules.arrival().companionWait().toMillis();
            if (!hasData && standing && scan.now() - KnownFileState.since(side.known()) >= wait) {
                scan.waits(side.known());
                scan.waiting(dataset, side.key(), side.path(), side.entry(), Message.of("wait.data-file"));
            }
        }
    }

    private static String sideName(Role role, String name) {
        if (role == Role.COMPANION) {
            return name;
        }
        ChecksumFile.Kind kind = ChecksumFile.Kind.of(name).orElseThrow();
        return kind.dataName(name) + kind.suffix(); // normalises the case of the suffix
    }
}
