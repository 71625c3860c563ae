package io.landfall.job.arrival;

import io.landfall.job.arrival.folder.FileKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the state of all known files and the notices that were not taken yet. Both change under one lock, so that a
 * snapshot contains a notice if and only if its file is marked as reported. The scan thread adds notices, and the
 * coordinator thread takes them. The lock is never held during I/O.
 */
public final class InboxMemory {
    private final int mostNotices;
    private final Map<String, KnownFileTable> folders = new TreeMap<>();
    private final Deque<ArrivalNotice> notices = new ArrayDeque<>();
    private int elsewhere;

    /**
     * Starts without known files.
     *
     * @param mostNotices maximum number of waiting notices; while it is reached, no more are added
     */
    InboxMemory(int mostNotices) {
        this.mostNotices = mostNotices;
    }

    /** Restores the state of an earlier watch. */
    synchronized void restore(Map<String, KnownFileTable> known) {
        folders.putAll(known);
    }

    /** Removes the folders of datasets that no longer exist. */
    synchronized void keepOnly(Collection<String> names) {
        folders.keySet().retainAll(names);
    }

    synchronized void beginScan(String folder) {
        folders.computeIfAbsent(folder, any -> new KnownFileTable()).beginScan();
    }

    /** Removes the files that a complete scan of a folder did not find; returns whether there were any. */
    synchronized boolean forgetUnseen(String folder) {
        int before = of(folder).size();
        of(folder).forgetUnseen();
        return of(folder).size() < before;
    }

    /** Adds a notice before those that wait. */
    synchronized void addFirst(ArrivalNotice notice) {
        notices.addFirst(notice);
    }

    /** See {@link KnownFileTable#see}. */
    synchronized long see(String folder, FileKey key, long version, long nowMillis) {
        return of(folder).see(key, version, nowMillis);
    }

    /** See {@link KnownFileTable#get}. */
    public synchronized long get(String folder, FileKey key) {
        return of(folder).get(key);
    }

    /** See {@link KnownFileTable#sides}. */
    synchronized long sides(String folder, FileKey key) {
        return of(folder).sides(key);
    }

    /** See {@link KnownFileTable#put}. */
    synchronized void put(String folder, FileKey key, long file) {
        of(folder).put(key, file);
    }

    /** Whether another notice can be added. */
    synchronized boolean hasRoom() {
        return notices.size() + elsewhere < mostNotices;
    }

    /** Marks a file as reported and adds its notice, atomically. */
    synchronized void report(String folder, FileKey key, int state, long sides, ArrivalNotice notice) {
        KnownFileTable files = of(folder);
        files.put(key, KnownFileState.withReason(KnownFileState.withState(files.get(key), state), 0));
        files.putSides(key, sides);
        notices.add(notice);
    }

    /** Stores the reason why a file waits and adds its notice, atomically. */
    synchronized void reportWaiting(String folder, FileKey key, String reason, ArrivalNotice notice) {
        KnownFileTable files = of(folder);
        files.put(key, KnownFileState.withReason(files.get(key), KnownFileState.reasonOf(reason)));
        notices.add(notice);
    }

    /** Adds a notice that may be lost or repeated, if there is room. */
    synchronized void hint(ArrivalNotice notice) {
        if (hasRoom()) {
            notices.add(notice);
        }
    }

    /** Takes all notices. They count as waiting until {@link #handedOut} is called. */
    synchronized List<ArrivalNotice> take() {
        List<ArrivalNotice> taken = new ArrayList<>(notices);
        notices.clear();
        elsewhere += taken.size();
        return taken;
    }

    /** Sets how many of the taken notices are not assigned to a reader yet. */
    synchronized void handedOut(int left) {
        elsewhere = left;
    }

    /**
     * A consistent snapshot.
     *
     * @param files the known files
     * @param notices notices that were not taken before
     */
    record Snapshot(KnownFilesSnapshot files, List<ArrivalNotice> notices) {}

    /** Takes the notices like {@link #take}, together with the matching state of all files. */
    synchronized Snapshot freeze() {
        return new Snapshot(KnownFilesSnapshot.of(folders), take());
    }

    /** Number of known files. */
    public synchronized int size() {
        return folders.values().stream().mapToInt(KnownFileTable::size).sum();
    }

    /** Memory for the known files in bytes. */
    synchronized long bytes() {
        return folders.values().stream().mapToLong(KnownFileTable::bytes).sum();
    }

    private KnownFileTable of(String folder) {
        return folders.computeIfAbsent(folder, any -> new KnownFileTable());
    }
}
