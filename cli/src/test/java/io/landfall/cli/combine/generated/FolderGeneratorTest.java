package io.landfall.cli.combine.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.cli.combine.generated.FolderHabit.Look;
import io.landfall.cli.combine.generated.GeneratedFolder.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderGeneratorTest {
    static final List<GeneratedFolder> FOLDERS =
            LongStream.rangeClosed(1, 600).mapToObj(GeneratedFolder::new).toList();

    @Test
    void aSeedDecidesTheFolder() {
        for (int seed = 1; seed <= 20; seed++) {
            assertThat(contents(new GeneratedFolder(seed)))
                    .isEqualTo(contents(FOLDERS.get(seed - 1)))
                    .isNotEqualTo(contents(FOLDERS.get(seed)));
        }
    }

    @Test
    void everyStoryAndHabitOccursAndAboutAThirdOfTheFoldersAreClean() {
        assertThat(FOLDERS.stream().map(folder -> folder.plan.story).distinct())
                .containsExactlyInAnyOrder(Story.values());
        assertThat(FOLDERS.stream()
                        .flatMap(folder -> folder.plan.habits.stream())
                        .distinct())
                .containsExactlyInAnyOrder(FolderHabit.values());
        assertThat(looking(Look.CLEAN)).hasSizeBetween(160, 260);
        assertThat(looking(Look.AMBIGUOUS)).hasSizeBetween(10, 50);
    }

    @Test
    void foldersAreSmallAndNoFileOverwritesAnother() {
        for (GeneratedFolder folder : FOLDERS) {
            assertThat(folder.files).hasSizeBetween(3, 8).hasSameSizeAs(new Deliveries(folder.plan).files);
            assertThat(folder.files.values())
                    .allMatch(file -> file.delivery().entries().size() <= 30);
        }
    }

    @Test
    void theLastStateOfEachRowInTheFilesIsTheTrueTable() {
        for (GeneratedFolder folder : FOLDERS) {
            List<Entry> last = new ArrayList<>();
            for (Delivery file : new Deliveries(folder.plan).files) {
                last.removeIf(row -> file.entries().stream().anyMatch(row::isSameRow));
                last.addAll(file.entries());
            }
            boolean losesRows =
                    folder.plan.has(FolderHabit.CANCELLED_ROW) || folder.plan.has(FolderHabit.SECOND_LIST_REPLACES);

            assertThat(last.containsAll(folder.expected))
                    .as("seed " + folder.plan.seed)
                    .isTrue();
            assertThat(last.size() > folder.expected.size())
                    .as("seed " + folder.plan.seed)
                    .isEqualTo(losesRows);
        }
    }

    @Test
    void allRowsOfACleanFolderCount() {
        assertThat(looking(Look.CLEAN))
                .allMatch(folder -> folder.expected.size()
                        == folder.files.values().stream()
                                .mapToInt(file -> file.delivery().entries().size())
                                .sum());
    }

    @Test
    void theMonthlyFolderWithTheFewestHabitsIsCombinedRight(@TempDir Path root) throws IOException {
        GeneratedFolder plainest = looking(Look.CLEAN).stream()
                .filter(folder -> folder.plan.story == Story.MONTHLY)
                .min(Comparator.comparingInt(folder -> folder.plan.habits.size()))
                .orElseThrow();

        FolderTrial trial = FolderTrial.run(plainest.plan.seed, root);

        assertThat(trial.failed()).as(trial.describe()).isFalse();
    }

    private static List<GeneratedFolder> looking(Look look) {
        return FOLDERS.stream().filter(folder -> folder.plan.look() == look).toList();
    }

    private static List<String> contents(GeneratedFolder folder) {
        List<String> contents = new ArrayList<>(folder.files.keySet());
        for (Member file : folder.files.values()) {
            contents.add(new String(file.content(), StandardCharsets.ISO_8859_1));
        }
        return contents;
    }
}
