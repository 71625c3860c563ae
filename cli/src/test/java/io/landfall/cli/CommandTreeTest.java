package io.landfall.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.cli.Word.Needs;
import io.landfall.cli.context.LocalContext;
import io.landfall.contract.command.Verb;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CommandTreeTest {
    private static final Path PAGE = Path.of("../docs/reference/commands.md");
    private static final String MARK =
            "<!-- CommandTreeTest writes the rest of this page. The script prints help from it. -->\n";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    private Path root;

    private CommandTree tree() {
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return new CommandTree(new LocalContext(new Home(root), Map.of(), new Terminal(stream, stream, false, false)));
    }

    private String run(int exitCode, String... arguments) {
        printed.reset();
        assertThat(tree().run(arguments))
                .as(() -> printed.toString(StandardCharsets.UTF_8))
                .isEqualTo(exitCode);
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    @Order(1) // it may write the page that the script reads
    void thePageOfCommandsIsWhatTheTreePrints() throws IOException {
        String page = Files.readString(PAGE);
        StringBuilder expected = new StringBuilder(page.substring(0, page.indexOf(MARK)) + MARK);
        expected.append("\n## help\n\n```text\n" + run(0, "--help") + "```\n");
        expected.append("\n## help all\n\n```text\n" + run(0, "help", "all") + "```\n");
        tree().line(Needs.LIBRARIES).getSubcommands().forEach((word, verb) -> {
            if (!word.equals("help")) {
                describe(word, verb, expected);
            }
        });
        if (Boolean.getBoolean("page.write")) {
            Files.writeString(PAGE, expected);
        }

        assertThat(Files.readString(PAGE)).as("run this test with -Dpage.write").isEqualTo(expected.toString());
    }

    private static void describe(String words, CommandLine verb, StringBuilder page) {
        page.append("\n## " + words + "\n\n```text\n" + verb.getUsageMessage(CommandLine.Help.Ansi.OFF) + "```\n");
        verb.getSubcommands().forEach((word, below) -> describe(words + " " + word, below, page));
    }

    @Test
    void theScriptShowsHelpBeforeAnythingIsBuilt() throws Exception {
        for (String path : List.of(
                "landfall", "pom.xml", "build/sources.sh", "deploy/settings.sh", "docs/reference/commands.md")) {
            Files.createDirectories(root.resolve(path).getParent());
            Files.copy(Path.of("..", path), root.resolve(path));
        }

        assertThat(bash("./landfall --help")).isEqualTo(run(0, "help"));
        assertThat(bash("./landfall help all")).isEqualTo(run(0, "help", "all"));
        assertThat(bash("./landfall help withdraw")).isEqualTo(run(0, "withdraw", "--help"));
        assertThat(bash("./landfall report check -h")).isEqualTo(run(0, "report", "check", "-h"));
        assertThat(bash("./landfall withdrew; echo $?"))
                .contains("unknown verb")
                .endsWith("2\n");
        assertThat(root.resolve("target")).doesNotExist();
    }

    @Test
    void theScriptRemovesWhatAnotherVersionBuilt() throws Exception {
        Files.copy(Path.of("../build/sources.sh"), root.resolve("sources.sh"));
        Files.writeString(root.resolve("pom.xml"), "  <version>7.1.0</version>\n      <version>7.0.0</version>\n");
        bash("mkdir -p {bot,deploy/local}/target/classes; touch bot/target/landfall-bot-7.1.0{,-tests}.jar"
                + " deploy/local/target/landfall-local-7.{0,1}.0.jar");

        bash("root=$PWD; . ./sources.sh; remove_other_versions classes");
        assertThat(root.resolve("deploy/local/target/classes")).doesNotExist();
        assertThat(root.resolve("deploy/local/target/landfall-local-7.0.0.jar")).exists();

        bash("root=$PWD; . ./sources.sh; remove_other_versions ''");
        assertThat(root.resolve("deploy/local")).isEmptyDirectory();
        assertThat(root.resolve("bot/target/classes")).exists();
    }

    @Test
    void theShortHelpLeavesRoomForThePromptOnOneScreen() {
        assertThat(run(0, "help").lines())
                .hasSizeLessThan(24)
                .allMatch(line -> line.length() < 80)
                .anyMatch(line -> line.contains("./landfall help all"));
    }

    @Test
    void theLongHelpHasEachVerbOnceInASmallGroup() {
        String all = run(0, "help", "all");

        assertThat(Overview.words(Needs.SOURCES)).doesNotHaveDuplicates();
        assertThat(Word.values()).allMatch(word -> all.contains("\n  " + word.word() + " "));
        assertThat(all.split("\n\n", -1)).allMatch(group -> group.lines().count() <= 10);
    }

    @Test
    void everyVerbForTheTerminalHasHelp() {
        assertThat(Verb.all(Verb.Trait.TERMINAL)).isNotEmpty().allSatisfy(verb -> {
            assertThat(run(0, "help", "all")).contains("\n  " + verb.word() + " ");
            assertThat(run(0, verb.word(), "--help")).startsWith("Usage: ./landfall " + verb.word());
        });
    }

    @ParameterizedTest
    @CsvSource({"withd, withdraw", "reprocess --without-c, --without-corrections", "report prev, preview"})
    void bashCompletesVerbsAndOptions(String typed, String completed) throws Exception {
        Files.writeString(root.resolve("completion"), run(0, "completion"));

        assertThat(bash("""
                . ./completion
                COMP_LINE='./landfall %s'
                COMP_WORDS=($COMP_LINE)
                COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                _complete_landfall 2>/dev/null # compopt warns without a terminal
                echo "${COMPREPLY[@]}"
                """.formatted(typed))).isEqualTo(completed + "\n");
    }

    @Test
    void aToolReadsItsSettingsFromTheFileAndIgnoresOthers() throws IOException {
        Files.createDirectory(root.resolve("mine"));
        Files.copy(Path.of("../datasets/climate-daily.odcs.yaml"), root.resolve("mine/climate-daily.odcs.yaml"));
        Files.writeString(
                root.resolve(".env"), "LANDFALL_DATASETS=mine\nLANDFALL_PARALLELISM=many\nLANDFALL_POSTGRES=off\n");

        assertThat(run(0, "check")).isEqualTo("No mistakes: climate-daily\n");
        assertThat(run(1, "sql", "SELECT 1")).contains("LANDFALL_POSTGRES is off");
        assertThat(run(2, "status")).contains("LANDFALL_PARALLELISM=many");
    }

    @Test
    void takesNamesOfFilesLiterally() {
        assertThat(run(2, "draft", "@pom.xml")).contains("there is no file @pom.xml");
        assertThat(run(2, "draft", "-hours.csv")).contains("there is no file -hours.csv");
        assertThat(run(2, "draft", "a.csv", "--fast")).contains("--fast").doesNotContain("there is no file");
    }

    private String bash(String script) throws IOException {
        Process bash = new ProcessBuilder("bash", "-c", script)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
