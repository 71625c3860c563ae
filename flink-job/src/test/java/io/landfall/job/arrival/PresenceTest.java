package io.landfall.job.arrival;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.job.arrival.folder.AbsentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PresenceTest {
    @Test
    void nothingIsAbsentWhileTheMountIsAway(@TempDir Path folder) throws IOException {
        Path inbox = folder.resolve("inbox");
        AbsentFiles files = new AbsentFiles(inbox.toString(), ".mounted");
        List<String> names = List.of("a.csv", "2026/ма\u0439.csv");

        assertThat(files.among("sales", names, false)).as("no inbox").isEmpty();
        Files.createDirectory(inbox);
        assertThat(files.among("sales", names, false))
                .as("an empty mount point")
                .isEmpty();
        Files.createFile(Files.createDirectories(inbox.resolve("sales/2026")).resolve("маи\u0306.csv"));
        assertThat(files.among("sales", names, true)).as("no sentinel").isEmpty();
        Files.createFile(inbox.resolve(".mounted"));
        assertThat(files.among("sales", names, true)).contains(Set.of("a.csv"));
        assertThat(files.among("deleted", names, true)).contains(Set.copyOf(names));
    }

    @Test
    void comparesAtTheStartAndSeveralTimesAfterAFileLeft() {
        PresenceSchedule schedule = new PresenceSchedule(() -> true);

        assertThat(IntStream.range(0, 5_000)
                        .filter(second -> schedule.isDue("sales", second == 1_000, second * 1_000L)))
                .containsExactly(0, 300, 1_000, 1_005, 1_035, 1_335, 4_935);
    }

    @Test
    void sendsNoNewKindOfNoticeWhileARollbackIsPossible() {
        assertThat(new PresenceSchedule(() -> false).isDue("sales", true, 0)).isFalse();
    }
}
