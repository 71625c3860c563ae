package io.landfall.job.arrival.pace;

import io.landfall.contract.internal.cloud.Announcements;
import io.landfall.job.arrival.folder.Inbox;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Lists the quiet folders of a cloud in rounds, within a budget. They are listed together, since the mount also lists all parents of
 * a folder. Between the rounds, each scan lists the folders that have changed or were announced, until their files have settled.
 */
final class CloudPace implements ScanPace {
    private static final Duration MARGIN = Duration.ofSeconds(5);

    /** An upload on another host must reach the cloud before this host's mount shows it. */
    private static final Duration UPLOAD_TIME = Duration.ofSeconds(30);

    private final Duration perListing;
    private final Duration activeTime;
    private final Supplier<List<String>> announcements;
    private final InstantSource timer;
    private final Map<String, ListingDigest.Sums> known = new HashMap<>();
    private final Map<String, Instant> activeUntil = new HashMap<>();
    private final Set<String> due = new HashSet<>();
    private Instant lastRound = Instant.MIN;
    private boolean isRound;

    /**
     * Begins with a round.
     *
     * @param announcements takes the names of new {@link Announcements}
     */
    CloudPace(int listingsPerHour, Duration settle, Supplier<List<String>> announcements, InstantSource timer) {
        this.perListing = Duration.ofHours(1).dividedBy(listingsPerHour);
        this.activeTime = settle.plus(MARGIN);
        this.announcements = announcements;
        this.timer = timer;
    }

    @Override
    public Extent begin() {
        if (isRound) {
            known.keySet().retainAll(due);
        }
        due.clear();
        List<String> announced = announcements.get();
        if (!announced.isEmpty()) {
            activateAll(Announcements.folders(announced), activeTime.plus(UPLOAD_TIME));
        }
        Instant now = timer.instant();
        isRound = !now.isBefore(lastRound.plus(perListing.multipliedBy(known.size() + 1L))); // 1: the mount's root
        if (isRound) {
            lastRound = now;
        } else {
            activeUntil.keySet().forEach(folder -> due.addAll(Announcements.withParents(folder)));
        }
        activeUntil.values().removeIf(now::isAfter); // only now, so that one listing follows the settle time
        if (isRound) {
            return Extent.ALL;
        }
        return due.isEmpty() ? Extent.NOTHING : Extent.PART;
    }

    @Override
    public boolean list(Inbox inbox, String folder, Inbox.Visitor visitor) throws IOException {
        if (!isRound && !due.contains(folder) && known.containsKey(folder)) {
            return false;
        }
        due.add(folder);
        ListingDigest.Sums now = ListingDigest.list(inbox, folder, visitor);
        ListingDigest.Sums before = known.put(folder, now);
        if (!now.equals(before)) {
            activate(folder, activeTime);
        }
        if (!isRound && before != null && now.lacksNamesOf(before)) {
            // The old name of a renamed file must be missed before the new one settles, which needs the whole dataset.
            String top = folder.split("/", 2)[0] + "/";
            activateAll(other -> other.startsWith(top), Duration.ZERO);
        }
        return true;
    }

    @Override
    public void keepListing(String folder) {
        activate(folder, Duration.ZERO);
    }

    @Override
    public void reset() {
        known.clear();
        lastRound = Instant.MIN;
    }

    private void activateAll(Predicate<String> folders, Duration time) {
        known.keySet().stream().filter(folders).forEach(folder -> activate(folder, time));
    }

    private void activate(String folder, Duration time) {
        activeUntil.merge(folder, timer.instant().plus(time), (one, other) -> one.isAfter(other) ? one : other);
    }
}
