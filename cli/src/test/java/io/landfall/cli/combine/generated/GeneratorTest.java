package io.landfall.cli.combine.generated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GeneratorTest {
    private static final List<GeneratedFile> FILES =
            LongStream.rangeClosed(1, 1000).mapToObj(GeneratedFile::new).toList();

    @Test
    void aSeedDecidesTheFile() {
        for (int seed = 1; seed <= 20; seed++) {
            assertThat(new GeneratedFile(seed).content())
                    .isEqualTo(FILES.get(seed - 1).content())
                    .isNotEqualTo(FILES.get(seed).content());
        }
    }

    @Test
    void everyHabitOccursAndAboutAThirdOfTheFilesAreClean() {
        assertThat(FILES.stream().flatMap(file -> file.habits().stream()).distinct())
                .containsExactlyInAnyOrder(Habit.values());
        assertThat(FILES.stream().filter(GeneratedFile::isClean).count()).isBetween(270L, 400L);
    }

    @Test
    void eachTrueFigureStandsInItsLine() {
        Set<Habit> otherSpellings = Set.of(
                Habit.WORKBOOK,
                Habit.UTF_16,
                Habit.DECIMAL_COMMA,
                Habit.THOUSANDS_MARKS,
                Habit.THOUSANDS_WITHOUT_CENTS,
                Habit.TRIMMED_ZEROS);
        List<GeneratedFile> plain = FILES.stream()
                .filter(file -> Collections.disjoint(file.habits(), otherSpellings))
                .toList();

        assertThat(plain).isNotEmpty().allSatisfy(GeneratorTest::assertFiguresInLines);
    }

    private static void assertFiguresInLines(GeneratedFile file) {
        List<String> lines =
                new String(file.content(), StandardCharsets.ISO_8859_1).lines().toList();
        file.rows().forEach((line, values) -> {
            for (Cell value : values.values()) {
                if (value instanceof Cell.Figure figure) {
                    assertThat(lines.get(line - 1))
                            .contains(figure.value().abs().toPlainString());
                }
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCleanFileWithTheFewestHabitsIsReadRight(boolean workbook, @TempDir Path root) throws IOException {
        GeneratedFile plainest = FILES.stream()
                .filter(file -> file.isClean() && file.habits().contains(Habit.WORKBOOK) == workbook)
                .min(Comparator.comparingInt(file -> file.habits().size()))
                .orElseThrow();

        Trial trial = Trial.run(FILES.indexOf(plainest) + 1L, root);

        assertThat(trial.failed()).as(trial.describe()).isFalse();
    }
}
