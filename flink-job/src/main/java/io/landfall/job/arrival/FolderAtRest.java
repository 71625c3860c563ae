package io.landfall.job.arrival;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.arrival.folder.Inbox;
import io.landfall.job.arrival.folder.MountedInbox;
import io.landfall.job.arrival.pace.ScanPace;
import io.landfall.rows.hdfs.FileNameCodec;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A folder in which nothing changes any more. It is scanned as the inbox is, except that every wait ends at once. */
public final class FolderAtRest {
    private static final Duration WAIT_LIMIT = Duration.ofHours(1);

    /** Between two scans; longer than any wait for a companion. */
    private static final Duration PAUSE = Duration.ofDays(400);

    private static final Pattern DOWNLOAD =
            Pattern.compile("(?is)[^.~].*\\.(crdownload|download|part|partial|filepart)");

    private final Path folder;
    private final Map<String, Inbox.Entry> files = new TreeMap<>();
    private final Map<String, Message> unreadable = new TreeMap<>();

    /** Lists a folder and those below it, without hidden and temporary files. */
    public FolderAtRest(Path folder) throws IOException {
        this.folder = folder;
        list("");
    }

    private void list(String below) throws IOException {
        List<String> folders = new ArrayList<>();
        new MountedInbox(folder, "").list(below, new Inbox.Visitor() {
            @Override
            public void file(Inbox.Entry file) {
                files.put(below + file.name(), file);
            }

            @Override
            public void folder(String name) {
                folders.add(below + name + "/");
            }

            @Override
            public void unclear(String name, IOException why) {
                unreadable.put(below + name, reason(why));
            }

            @Override
            public void ignored(String name) {
                if (DOWNLOAD.matcher(name).matches()) {
                    unreadable.put(below + name, Message.of("file.unfinished"));
                }
            }

            @Override
            public void other(String name) {
                unreadable.put(below + name, Message.of("file.not-regular"));
            }
        });
        for (String each : folders) {
            try {
                list(each);
            } catch (IOException e) {
                unreadable.put(each, reason(e));
            }
        }
    }

    private static Message reason(IOException why) {
        return Message.of("file.unreadable").with("error", InboxScan.why(why));
    }

    /** The paths of its files below it, sorted. */
    public List<String> names() {
        return List.copyOf(files.keySet());
    }

    public Path path(String name) {
        return FileNameCodec.path(folder, name);
    }

    /** Links, unfinished downloads, and what can't be listed. */
    public Map<String, Message> unreadable() {
        return Collections.unmodifiableMap(unreadable);
    }

    /**
     * What a contract makes of some files.
     *
     * @param units the files that are processed together, in the order of their names
     * @param untaken why the others are not, unless the contract excludes them or they come with another file
     */
    public record Arrivals(List<List<SettledFile>> units, Map<String, Message> untaken) {}

    /** Scans as if the folder were that of a contract's dataset, and had only some of its files. */
    public Arrivals scan(DatasetContract contract, Set<String> names) {
        FolderRules rules = FolderRules.of(contract, FolderRules.Space.ENOUGH);
        Map<String, SettledFile> settled = new TreeMap<>();
        Map<String, Message> untaken = new TreeMap<>();
        for (ArrivalNotice notice : notices(rules, new Chosen(names))) {
            if (notice instanceof SettledFile file) {
                settled.put(file.name(), file);
            } else if (notice instanceof ArrivalNotice.WaitingFile file) {
                untaken.put(file.name(), Message.of("file.waits-for").with("reason", file.coded()));
            } else if (notice instanceof ArrivalNotice.UnknownFile file) {
                untaken.put(
                        file.name().substring(contract.folder().length() + 1),
                        Message.of("file.other-name")
                                .with("patterns", contract.arrival().include()));
            }
        }
        untaken.keySet().removeAll(settled.keySet());
        return new Arrivals(
                new FormUnits(any -> rules.maxFilesInUnit())
                        .form(List.copyOf(settled.values())).stream()
                                .map(ArrivalNotice::settled)
                                .sorted(Comparator.comparing(unit -> unit.get(0).name()))
                                .toList(),
                untaken);
    }

    /** Scans until two scans in a row find nothing new. */
    private static List<ArrivalNotice> notices(FolderRules rules, Inbox inbox) {
        InboxMemory memory = new InboxMemory(Integer.MAX_VALUE);
        List<ArrivalNotice> notices = new ArrayList<>();
        Instant now = Instant.EPOCH;
        for (int idle = 0; idle < 2; ) {
            now = now.plus(PAUSE);
            InboxScan.Patience patience = new InboxScan.Patience(Duration.ZERO, WAIT_LIMIT, InstantSource.fixed(now));
            memory.beginScan(rules.dataset());
            new FolderScan(new InboxScan(inbox, ScanPace.ALWAYS, memory, Clock.systemUTC(), patience, () -> {}), rules)
                    .scan();
            idle = notices.addAll(memory.take()) ? 0 : idle + 1;
        }
        return notices;
    }

    /** Some of the listed files, as an inbox whose first folder is this one, whatever its name is. */
    private final class Chosen implements Inbox {
        private final Map<String, List<Entry>> byFolder = new TreeMap<>();

        Chosen(Set<String> names) {
            files.forEach((name, entry) -> {
                if (names.contains(name)) {
                    byFolder.computeIfAbsent(
                                    name.substring(0, Math.max(0, name.lastIndexOf('/'))), any -> new ArrayList<>())
                            .add(entry);
                }
            });
        }

        @Override
        public Root root() {
            return new Root(false, byFolder.isEmpty());
        }

        @Override
        public void list(String path, Visitor visitor) {
            if (!path.contains("/")) {
                byFolder.keySet().stream().filter(below -> !below.isEmpty()).forEach(visitor::folder);
            }
            byFolder.getOrDefault(below(path), List.of()).forEach(visitor::file);
        }

        @Override
        public SeekableByteChannel open(String path) throws IOException {
            return new MountedInbox(folder, "").open(below(path));
        }

        private static String below(String path) {
            return path.contains("/") ? path.substring(path.indexOf('/') + 1) : "";
        }
    }
}
