package io.landfall.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.system.LandfallScript;
import io.landfall.system.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nothing that a release offered to programs is missing. {@link InterfaceTrial} checks what needs a running system. */
class ReleaseInterfaceIT {
    /** Their modules are built after this one, and each checks its flags in a {@code ReleaseFlagsTest}. */
    private static final Set<String> BUILT_LATER = Set.of("bench", "chaos");

    @ParameterizedTest
    @EnumSource
    void theModelsStillHaveEveryLine(ModelList list) throws Exception {
        Set<String> missing = promised(list.fileName());
        missing.removeAll(list.read(Path.of("../..")));

        assertThat(missing)
                .as("lines of %s that no longer hold", list.fileName())
                .isEmpty();
    }

    @Test
    void everyVerbIsStillThereWithItsFlags(@TempDir Path folder) throws Exception {
        try (LocalCluster cluster = LocalCluster.in(folder.resolve("var"), Map.of());
                LandfallScript script = new LandfallScript(cluster, folder.resolve("tree"))) {
            String verbs = script.call("help", "all").out();
            Map<String, List<String>> byCommand = promised("commands.txt").stream()
                    .collect(Collectors.groupingBy(line -> line.replaceFirst(" -.*", "")));
            for (Map.Entry<String, List<String>> command : byCommand.entrySet()) {
                String[] words = String.join(" ", command.getValue()).split(" ", -1);
                assertThat(verbs).contains("\n  " + words[0] + " ");
                if (!BUILT_LATER.contains(words[0])) {
                    String help = script.help(command.getKey());
                    assertThat(help.split("[^\\w-]+", -1)).as(command.getKey()).contains(words);
                }
            }
        }
    }

    private static Set<String> promised(String list) throws IOException {
        Set<String> lines = new TreeSet<>();
        for (ReleaseFixture release : ReleaseFixture.all()) {
            lines.addAll(release.lines(list));
        }
        assertThat(lines).isNotEmpty();
        return lines;
    }
}
