package io.landfall.bot.state.file.cache;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The paths of one dataset that are to be compared with its state. People's decisions go first, then other news, then a full comparison. */
final class DuePaths {
    private final Set<String> decided = new LinkedHashSet<>();
    private final Set<String> news = new LinkedHashSet<>();
    private final Set<String> backlog = new LinkedHashSet<>();
    private final Set<String> failed = new LinkedHashSet<>();
    private boolean needsAll;

    /** The paths that show something that a change altered. */
    static Set<String> of(Change change, DatasetState state) {
        Set<String> paths = new LinkedHashSet<>();
        change.places().forEach(place -> paths.add(place.file().fileId()));
        change.rows().forEach(rows -> state.version(rows.version()).ifPresent(version -> paths.add(version.path())));
        Stream.concat(change.versions().stream(), change.before().stream()).forEach(version -> {
            paths.add(version.path());
            paths.add(version.id().substring(0, version.id().indexOf('-')));
            state.placesOf(version.id()).forEach(place -> paths.add(place.file().fileId()));
        });
        Set<String> renamedOrExpired = change.before().stream()
                .filter(old -> state.version(old.id())
                        .filter(now -> now.name().equals(old.name()))
                        .isEmpty())
                .map(Version::id)
                .collect(Collectors.toSet());
        if (!renamedOrExpired.isEmpty()) {
            state.versions().stream()
                    .filter(version ->
                            renamedOrExpired.contains(version.decision().successor()))
                    .forEach(version -> paths.add(version.path()));
            state.places().stream()
                    .filter(place -> renamedOrExpired.contains(place.version()))
                    .forEach(place -> paths.add(place.file().fileId()));
        }
        return paths;
    }

    synchronized void add(Collection<String> paths) {
        news.addAll(paths);
    }

    synchronized void addFirst(Collection<String> paths) {
        decided.addAll(paths);
    }

    synchronized void addLast(Collection<String> paths) {
        backlog.addAll(paths);
    }

    /** Sets a path aside until {@link #retry}. */
    synchronized void fail(String path) {
        failed.add(path);
    }

    synchronized void retry() {
        backlog.addAll(failed);
        failed.clear();
    }

    /** Sets whether all paths are to be compared; returns what it was. */
    synchronized boolean needsAll(boolean now) {
        boolean before = needsAll;
        needsAll = now;
        return before;
    }

    synchronized Optional<String> take() {
        Optional<String> next =
                Stream.of(decided, news, backlog).flatMap(Set::stream).findFirst();
        next.ifPresent(decided::remove);
        next.ifPresent(news::remove);
        next.ifPresent(backlog::remove);
        return next;
    }
}
