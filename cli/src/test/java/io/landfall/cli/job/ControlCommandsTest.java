package io.landfall.cli.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.cli.CommandTree;
import io.landfall.cli.context.LocalContext;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the commands to the job say when they can't be sent. */
class ControlCommandsTest {
    @TempDir
    Path var;

    private final ByteArrayOutputStream complaints = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "reprocess climate-daily | which files? give --file, --from and --to, or --older-contracts",
                "reprocess climate-daily --file a --from 2024-01-01 | --file leaves nothing to choose",
                "reprocess climate-daily --file a --lost-lines | --file leaves nothing to choose",
                "answer climate-daily --undo | --undo needs --file or --question",
                "answer --from-now-on | --from-now-on needs a dataset and an answer",
                "verify climate-daily | which files? give --file, --from and --to, or --older-contracts",
                "verify climate-daily --from 2024-02-30 | --from=2024-02-30: must be a day such as 2026-01-31",
                "verify climate-daily --from 2024-02-02 --to 2024-02-01 | the last day 2024-02-01 lies before",
                "fail climate-daily a.csv --reason= | --reason=: must be a reason",
                "withdraw climate-daily a.csv | Missing required option",
                "pause | Missing required parameter",
                "rescale 0 | n=0: must be a number from 1 to 1000",
                "land climate-daily 0123456789abcdef | unknown verb",
                "withdrew | did you mean withdraw?"
            })
    void refusesWhatIsMistyped(String line, String complaint) {
        assertThat(run(line)).isEqualTo(2);
        assertThat(complaints.toString(StandardCharsets.UTF_8)).contains(complaint);
    }

    @Test
    void saysThatNothingRuns() {
        assertThat(run("resume climate-daily")).isEqualTo(1);
        assertThat(complaints.toString(StandardCharsets.UTF_8))
                .contains("kafka does not run, so the command can't be carried out; ./landfall up");
    }

    @Test
    void printsNoStackTraceWhenHdfsDoesNotAnswer() {
        assertThat(run("contracts")).isEqualTo(1);
        assertThat(complaints.toString(StandardCharsets.UTF_8))
                .contains("./landfall up")
                .hasLineCount(1);
    }

    private int run(String line) {
        Terminal terminal = new Terminal(
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
                new PrintStream(complaints, true, StandardCharsets.UTF_8),
                false,
                false);
        Home home = new Home(Path.of(".."));
        Map<String, String> settings =
                Map.of(Setting.VAR.variable(), var.toString(), Setting.PORT_WEBHDFS.variable(), "1025");
        return new CommandTree(new LocalContext(home, settings, terminal)).run(line.split(" ", -1));
    }
}
