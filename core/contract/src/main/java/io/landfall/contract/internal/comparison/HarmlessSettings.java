package io.landfall.contract.internal.comparison;

import io.landfall.contract.dataset.ContractKey.OnChange;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.KeyValues;
import io.landfall.contract.internal.closing.Harmless;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Compares contracts without the parts that are known to leave closed periods alone: components that are {@link Harmless}, and keys
 * that keep rows. Most act only when a file is read, which is a change of its own. {@link ClosedRules} looks closer at columns, senders,
 * totals, and keys that need reprocessing.
 */
final class HarmlessSettings {
    private HarmlessSettings() {}

    /** The paths of all other parts that differ, such as {@code .arrival.keep}. */
    static List<String> otherDifferences(Object old, Object now) {
        if (old.equals(now)) {
            return List.of();
        }
        if (old instanceof Optional<?> one
                && now instanceof Optional<?> other
                && one.isPresent()
                && other.isPresent()) {
            return otherDifferences(one.get(), other.get());
        }
        if (old instanceof KeyValues one && now instanceof KeyValues other) {
            return ContractKeys.where(key -> key.onChange() == OnChange.HOLD_IF_CLOSED
                            && !one.get(key).equals(other.get(key)))
                    .stream()
                    .map(key -> "." + key.property())
                    .toList();
        }
        List<RecordComponent> parts =
                old instanceof Record ? List.of(old.getClass().getRecordComponents()) : List.of();
        if (parts.stream().noneMatch(part -> part.isAnnotationPresent(Harmless.class))) {
            return List.of("");
        }
        List<String> paths = new ArrayList<>();
        for (RecordComponent part : parts) {
            if (!part.isAnnotationPresent(Harmless.class)) {
                otherDifferences(value(part, old), value(part, now))
                        .forEach(path -> paths.add("." + part.getName() + path));
            }
        }
        return Collections.unmodifiableList(paths);
    }

    private static Object value(RecordComponent part, Object whole) {
        try {
            return part.getAccessor().invoke(whole);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(part + " is not public", e);
        }
    }
}
