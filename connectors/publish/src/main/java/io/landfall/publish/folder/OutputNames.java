package io.landfall.publish.folder;

import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.Version;
import io.landfall.publish.targets.PublishedVersion;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Names the files of versions. A path always keeps its name; further versions that count beside its first get a number. */
final class OutputNames {
    private final RowsFolder folder;
    private final Map<String, String> byPath;
    private final Set<String> used;

    /** In lower case, since many file systems ignore the case. */
    private final NavigableSet<String> taken = new TreeSet<>();

    OutputNames(RowsFolder folder, FolderIndex index) {
        this.folder = folder;
        this.byPath = index.names();
        this.used = index.written();
        Stream.concat(used.stream(), byPath.values().stream())
                .map(OutputNames::lower)
                .forEach(taken::add);
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** The name of a version's path. */
    String reserve(Version version) {
        String name =
                byPath.computeIfAbsent(version.path(), path -> folder.freeName(version.name(), path, this::isTaken));
        taken.add(lower(name));
        return name;
    }

    /** A name that no other version uses. */
    String use(Version version) {
        String base = reserve(version);
        String name = base;
        for (int number = PublishedVersion.generation(version.id());
                name.equals(base) ? used.contains(name) : isTaken(name);
                number++) {
            name = RowsFolder.valid(base + " (" + number + ")");
        }
        used.add(name);
        taken.add(lower(name));
        return name;
    }

    boolean isUsed(String name) {
        return used.contains(name);
    }

    /** Ends the use of a name; with {@code forGood}, other paths may have it too. */
    void release(String path, String name, boolean forGood) {
        used.remove(name);
        if (forGood) {
            byPath.remove(path, name);
        }
        if (!name.equals(byPath.get(path))) {
            taken.remove(lower(name));
        }
    }

    /** Also if it would be a file where another name needs a folder, or the reverse. */
    private boolean isTaken(String wanted) {
        String name = lower(wanted);
        return taken.contains(name)
                || Stream.of(PublishRules.Kind.values())
                        .map(kind -> kind.suffix() + "/")
                        .anyMatch(end -> Objects.requireNonNullElse(taken.ceiling(name + end), "")
                                        .startsWith(name + end)
                                || (name.contains(end) && taken.contains(name.substring(0, name.indexOf(end)))));
    }
}
