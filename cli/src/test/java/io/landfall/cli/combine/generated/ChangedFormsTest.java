package io.landfall.cli.combine.generated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Changes generated forms as senders do, and compares each total of {@code combine} with the true one. The system properties
 * {@code generated.seed} and {@code generated.count} choose the forms of the long test.
 */
class ChangedFormsTest {
    @TempDir
    private Path root;

    @Test
    void noKindOfChangeGivesAWrongTotalThatIsGreen() throws IOException {
        assertGoals(1, FormChange.values().length);
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                1_012, // without codes, a line gets a label that has nothing in common with its old one
                1_071, // an inserted line moves the codes of most others
                2_011, // it is the first line
                2_041 // the same in the first section
            })
    void takesRareChangesRight(long seed) throws IOException {
        assertGoals(seed, 1);
    }

    @Test
    @Tag("long")
    void noneOfManyChangesGivesAWrongTotalThatIsGreen() throws IOException {
        assertGoals(Long.getLong("generated.seed", 1_000), Integer.getInteger("generated.count", 300));
    }

    private void assertGoals(long firstSeed, int count) throws IOException {
        List<FormTrial> trials = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            trials.add(FormTrial.run(firstSeed + i, root));
        }
        int files = trials.stream().mapToInt(trial -> trial.forms().sent.size()).sum();
        int unchanged =
                trials.stream().mapToInt(trial -> trial.unchanged().size()).sum();
        long doubted = trials.stream().mapToLong(FormTrial::doubted).sum();
        System.out.println(
                files + " forms, " + (files - unchanged) + " changed, " + doubted + " unchanged and doubted");

        assertThat(trials.stream().filter(FormTrial::isWrongAndGreen).map(FormTrial::describe))
                .as("wrong and green")
                .isEmpty();
        assertThat(trials.stream().filter(FormTrial::staysWrong).map(FormTrial::describe))
                .as("wrong after the true answers")
                .isEmpty();
        assertThat(trials.stream().filter(FormTrial::staysAmber).map(FormTrial::describe))
                .as("right, but not green after the true answers")
                .isEmpty();
        assertThat(100.0 * doubted / unchanged)
                .as(trials.stream()
                        .filter(trial -> trial.doubted() > 0)
                        .map(FormTrial::describe)
                        .toList()
                        .toString())
                .isLessThanOrEqualTo(2);
    }
}
