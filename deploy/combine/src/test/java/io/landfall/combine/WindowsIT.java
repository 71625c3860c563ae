package io.landfall.combine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Windows' Java under Wine, whose code page has no Cyrillic letters here. */
@Tag("long")
class WindowsIT {
    private static final Path JAVA_HOME =
            Path.of(System.getProperty("user.home"), ".cache/landfall/windows-java/Library/lib/jvm");
    private static final List<String> JAVA = List.of("wine", JAVA_HOME + "/bin/java.exe", "-jar", Laptop.JAR);

    @Test
    void combinesADroppedFolderOfEveryFormatAndCalculatesAFormula(@TempDir Path root) throws Exception {
        assertThat(JAVA_HOME).as("run build/windows-java once").isDirectory();
        Path folder = root.resolve("Мои документы");
        Laptop laptop = Laptop.in(
                folder,
                Map.of(
                        "LC_ALL",
                        "C.UTF-8",
                        "PATH",
                        System.getenv("PATH"),
                        "WINEPREFIX",
                        JAVA_HOME.resolveSibling("wine").toString(),
                        "WINEDEBUG",
                        "-all",
                        "WINEDLLOVERRIDES",
                        "mscoree,mshtml,winemenubuilder.exe=",
                        "JAVA_HOME",
                        "Z:" + JAVA_HOME.toString().replace('/', '\\')));
        String dropped = "Отчёты R&D (май)";
        List<Double> amounts = EveryFormat.writeTo(folder.resolve(dropped));
        Files.move(folder.resolve(dropped + "/rowan.xls"), folder.resolve(dropped + "/рябина и клён.xls"));
        Path own = Files.writeString(folder.resolve(dropped + ".xlsx"), "my own work");

        assertThat(laptop.run(0, List.of("wine", "cmd", "/c", "combine.cmd"), dropped)
                        .out())
                .contains(dropped + " (2).xlsx");
        assertThat(own).hasContent("my own work");
        Files.delete(own);
        assertThat(laptop.numbers("Amount", "Сумма", "Force")).containsExactlyInAnyOrderElementsOf(amounts);
        assertThat(laptop.run(2, JAVA, "combine", dropped, "--out", "all.xlsx").err())
                .contains("combine.cmd");

        laptop.addDuckDb();
        laptop.run(0, JAVA, "combine", "sales", "--contract", "doubled", "--out", "all.xlsx");
        assertThat(laptop.numbers("twice")).containsExactly(25.0, 8.5);
    }
}
