package io.landfall.totals.statement;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The files of a {@link JoinedStatement}: the versions that count, and the other files that are in the folder now. Earlier contents of
 * a file and withdrawn files are not among them. Unlike a state, it is immutable.
 *
 * @param waiting the names of the files that wait for an answer
 * @param unreadable those of the files that failed
 */
public record StatedFiles(Days days, List<File> files, List<String> waiting, List<String> unreadable) {
    private static final Set<Status> GONE = Set.of(Status.WITHDRAWN, Status.ERASED, Status.EXPIRED);

    /**
     * A file that was read.
     *
     * @param name external text
     * @param counts false for a copy, whose version may count under another name
     * @param rows how many of its rows count, on any days
     * @param isWithin whether all its rows with a date are within the days
     */
    public record File(String name, String fileId, Version version, boolean counts, long rows, boolean isWithin) {
        boolean isWhole() {
            return counts && rows == version.stored().rows();
        }
    }

    /** Those that may have rows in some days, by their names. The days of a file that was not read are not known. */
    public static StatedFiles of(DatasetState state, TotalRules rules, Days days) {
        List<File> files = new ArrayList<>();
        List<String> waiting = new ArrayList<>();
        List<String> unreadable = new ArrayList<>();
        for (Version version : state.versions()) {
            // An earlier release may not have noted the days of a file. Its rows then show where it belongs.
            boolean mayHaveRows = state.rows(version) > 0 && rules.touches(version, days);
            if (state.counts(version) && (mayHaveRows || touches(rules, version, days))) {
                files.add(new File(
                        version.name(),
                        version.path(),
                        version,
                        true,
                        state.rows(version),
                        isWithin(rules, version, days)));
            } else if (version.status() == Status.WAITING && rules.touches(version, days)) {
                waiting.add(version.name());
            }
        }
        for (Place place : state.places()) {
            String name = place.file().name();
            String id = place.file().fileId();
            if (place.outcome().isUnread() && !place.gone()) {
                (place.outcome() == Place.Outcome.ASKS ? waiting : unreadable).add(name);
            } else if (place.outcome() == Place.Outcome.READ && !place.gone()) {
                state.version(place.version())
                        .filter(held -> held.status() == Status.WAITING && rules.touches(held, days))
                        .ifPresent(held -> waiting.add(name));
                state.version(place.version())
                        .filter(held -> held.status() != Status.WAITING && !GONE.contains(held.status()))
                        .filter(held -> !(state.counts(held) && held.path().equals(id)) && touches(rules, held, days))
                        .ifPresent(held -> files.add(new File(name, id, held, false, 0, isWithin(rules, held, days))));
            }
        }
        files.sort(Comparator.comparing(File::name));
        return new StatedFiles(days, List.copyOf(files), sorted(waiting), sorted(unreadable));
    }

    /** With further files that can't be read, and of which the state does not know. */
    public StatedFiles withUnreadable(Set<String> names) {
        List<String> all = new ArrayList<>(unreadable);
        all.addAll(names);
        return new StatedFiles(days, files, waiting, sorted(all));
    }

    /** Each once, although copies share it. */
    public List<Version> versions() {
        return files.stream().map(File::version).distinct().toList();
    }

    private static List<String> sorted(List<String> names) {
        return names.stream().distinct().sorted().toList();
    }

    private static boolean touches(TotalRules rules, Version version, Days days) {
        return days.equals(Days.ALL) || (!ends(rules, version).isEmpty() && rules.touches(version, days));
    }

    private static boolean isWithin(TotalRules rules, Version version, Days days) {
        return ends(rules, version).stream().allMatch(days::contains);
    }

    private static List<LocalDate> ends(TotalRules rules, Version version) {
        return rules.isSnapshots()
                ? List.of(rules.day(version))
                : version.facts()
                        .span()
                        .map(span ->
                                List.of(span.first().toLocalDate(), span.last().toLocalDate()))
                        .orElse(List.of());
    }
}
