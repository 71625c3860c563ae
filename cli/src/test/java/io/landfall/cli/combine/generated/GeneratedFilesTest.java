package io.landfall.cli.combine.generated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how {@code combine --yes} reads generated files. The system properties {@code generated.seed} and
 * {@code generated.count} choose the files of the long test.
 */
class GeneratedFilesTest {
    @TempDir
    private Path root;

    @Test
    void readsASampleRight() throws IOException {
        assertGoals(measure(1, 40));
    }

    @Test
    @Tag("long")
    void readsManyFilesRight() throws IOException {
        Rates rates = measure(Long.getLong("generated.seed", 400_001), Integer.getInteger("generated.count", 2000));
        System.out.println(rates.byHabit() + "\n" + rates.summary());
        assertGoals(rates);
    }

    private Rates measure(long firstSeed, int count) throws IOException {
        List<Trial> trials = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            trials.add(Trial.run(firstSeed + i, root));
        }
        return new Rates(trials);
    }

    private static void assertGoals(Rates rates) {
        String report = rates.trials().stream()
                .filter(Trial::failed)
                .map(Trial::describe)
                .collect(Collectors.joining("\n", rates.summary() + "\n", ""));
        assertThat(rates.silent()).as(report).isZero();
        assertThat(rates.rightPercent()).as(report).isGreaterThanOrEqualTo(95);
        assertThat(rates.cleanDoubtedPercent()).as(report).isLessThanOrEqualTo(2);
    }
}
