package io.landfall.history.comparison;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects where the comparison of a version was incomplete. */
final class Remarks {
    private static final int MAX_NAMED_FILES = 5;

    private final StoredBlocks blocks;
    private final Map<FileRef, Map<String, Version>> unreadable = new HashMap<>();
    private final Set<FileRef> sampled = new HashSet<>();
    private final Set<FileRef> limited = new HashSet<>();

    Remarks(StoredBlocks blocks) {
        this.blocks = blocks;
    }

    /** Notes those of the others that could not be read. */
    void checkRead(Version version, List<Version> others) {
        for (Version other : others) {
            blocks.damage(other.stored())
                    .ifPresent(reason -> unreadable
                            .computeIfAbsent(version.stored().file(), any -> new TreeMap<>())
                            .put(other.id(), other));
        }
    }

    void sampled(Version version) {
        sampled.add(version.stored().file());
    }

    void limited(Version version) {
        limited.add(version.stored().file());
    }

    List<Version> unreadable(Version version) {
        return unreadable.getOrDefault(version.stored().file(), Map.of()).values().stream()
                .filter(other -> blocks.damage(other.stored()).isPresent())
                .toList();
    }

    /** The file of another sender is not named. */
    List<Message> of(Version version) {
        checkRead(version, List.of(version));
        List<Message> notes = new ArrayList<>();
        Map<String, String> reasons = new TreeMap<>();
        for (Version other : unreadable(version)) {
            blocks.damage(other.stored())
                    .ifPresent(reason ->
                            reasons.put(version.sender().equals(other.sender()) ? other.name() : other.id(), reason));
        }
        reasons.forEach((file, reason) -> {
            if (notes.size() < MAX_NAMED_FILES) {
                notes.add(Message.of("search.unreadable").with("file", file).with("reason", reason));
            }
        });
        if (reasons.size() > MAX_NAMED_FILES) {
            notes.add(Message.of("search.more-unreadable").with("count", reasons.size() - MAX_NAMED_FILES));
        }
        if (sampled.contains(version.stored().file())) {
            notes.add(Message.of("search.sampled").with("rows", Comparisons.SAMPLED_ROWS));
        }
        if (limited.contains(version.stored().file())) {
            notes.add(Message.of("search.limited"));
        }
        return notes;
    }

    void clear() {
        unreadable.clear();
        sampled.clear();
        limited.clear();
    }
}
