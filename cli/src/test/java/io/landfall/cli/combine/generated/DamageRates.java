package io.landfall.cli.combine.generated;

import io.landfall.audit.Finding;
import io.landfall.cli.combine.generated.AuditedReading.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the findings of the audit in right results, and the damage to them that it names. */
final class DamageRates {

    private final Map<Damage, Integer> tried = new EnumMap<>(Damage.class);
    private final Map<Damage, Integer> missed = new EnumMap<>(Damage.class);
    private final List<String> failures = new ArrayList<>();
    private int files;
    private int alarmed;

    /**
     * Takes a file that is read right, and damages its longest table.
     *
     * @param sums for a table, the lines that are known to be sums of several rows
     */
    void add(String name, AuditedReading reading, Function<Table, Set<Long>> sums, int times) throws IOException {
        files++;
        if (!reading.faults().isEmpty()) {
            alarmed++;
            failures.add(name + " has a finding: "
                    + reading.faults().stream()
                            .map(Finding::text)
                            .map(text -> text.english())
                            .toList());
        }
        Table table = Collections.max(
                reading.tables(), Comparator.comparingInt(each -> each.rows().size()));
        Set<Long> knownSums = sums.apply(table);
        for (Damage damage : Damage.values()) {
            Random random = new Random(Objects.hash(name, damage.name()));
            for (int time = 0;
                    time < (damage == Damage.DROP_ROWS ? times : 1)
                            && !table.rows().isEmpty();
                    time++) {
                Optional<Set<Long>> unnamed = damage.unnamed(table, knownSums, random);
                unnamed.ifPresent(any -> tried.merge(damage, 1, Integer::sum));
                if (!unnamed.orElse(Set.of()).isEmpty()) {
                    missed.merge(damage, 1, Integer::sum);
                    failures.add(name + " " + damage + " is not named: " + unnamed.orElseThrow());
                }
            }
        }
    }

    int files() {
        return files;
    }

    double alarmedPercent() {
        return 100.0 * alarmed / files;
    }

    int missedDrops() {
        return missed.getOrDefault(Damage.DROP_ROWS, 0);
    }

    /** Of all damage but dropped rows. */
    double namedPercent() {
        return 100 - 100.0 * others(missed) / others(tried);
    }

    private static int others(Map<Damage, Integer> counts) {
        return counts.values().stream().mapToInt(count -> count).sum() - counts.getOrDefault(Damage.DROP_ROWS, 0);
    }

    String report() {
        Stream<String> kinds = tried.entrySet().stream()
                .map(each -> each.getKey() + ": " + (each.getValue() - missed.getOrDefault(each.getKey(), 0)) + " of "
                        + each.getValue() + " named");
        String summary = String.format(
                Locale.ROOT,
                "%d right files, %d with a finding (%.1f %%); %.1f %% of the other damage named",
                files,
                alarmed,
                alarmedPercent(),
                namedPercent());
        return Stream.of(failures.stream(), kinds, Stream.of(summary))
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n"));
    }
}
