package io.landfall.contract.internal.comparison;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.dataset.KeepRules;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.Summaries;
import io.landfall.contract.sender.Senders;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of a contract that are known to leave closed periods alone. Any other is held, also one that a later release adds.
 * Most act only when a file is read, which is a change of its own. {@link ClosedRules} looks closer at columns, senders and totals.
 */
final class HarmlessSettings {
    /** The names of record components. */
    private static final Map<Class<?>, Set<String>> HARMLESS = Map.ofEntries(
            of(DatasetContract.class, "title version sha256 format place csv columns preprocess sql"),
            of(
                    ArrivalRules.class,
                    "include exclude checksum companions companionWait after deliveries largestFile source folder"),
            of(KeepRules.class, "rawCopies rejects bytes"),
            of(PublishRules.class, "files month cassandra exactCsv titles widen"),
            of(FileRules.class, "unexpected minRows maxRows rejected empty unusual"),
            of(
                    ReadingRules.class,
                    "open aliases nullWords percents unpivot ignoredColumns inboxNames replacements titleUnit fromTitle marks"
                            + " oddValues signs"),
            of(Senders.class, "all"),
            of(OverviewColumns.class, "time sums category"),
            of(Summaries.class, "first last means per figures"),
            of(FixedForm.class, "lines"),
            of(ReportBinding.class, "when language names"),
            of(
                    Column.class,
                    "source type required pattern minimum maximum allowed unit title presence position minimumFrom maximumFrom"));

    private HarmlessSettings() {}

    private static Map.Entry<Class<?>, Set<String>> of(Class<?> type, String names) {
        return Map.entry(type, Set.of(names.split(" ", -1)));
    }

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
        Set<String> harmless = HARMLESS.get(old.getClass());
        if (harmless == null) {
            return List.of("");
        }
        List<String> paths = new ArrayList<>();
        for (RecordComponent part : old.getClass().getRecordComponents()) {
            if (!harmless.contains(part.getName())) {
                otherDifferences(value(part, old), value(part, now))
                        .forEach(path -> paths.add("." + part.getName() + path));
            }
        }
        return paths;
    }

    private static Object value(RecordComponent part, Object whole) {
        try {
            return part.getAccessor().invoke(whole);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(part + " is not public", e);
        }
    }
}
