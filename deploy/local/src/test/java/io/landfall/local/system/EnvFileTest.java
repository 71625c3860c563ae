package io.landfall.local.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.deployer.terminal.Refusal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class EnvFileTest {
    @TempDir
    Path folder;

    @Test
    void readsKeysAndLeavesCommentsOut() throws IOException {
        assertThat(EnvFile.read(file("# comment\n\nA=1\nexport B = two words \nC=\"a=b # c\"\nD=\n")))
                .containsEntry("A", "1")
                .containsEntry("B", "two words")
                .containsEntry("C", "a=b # c")
                .containsEntry("D", "")
                .hasSize(4);
    }

    @Test
    void namesEveryLineThatItCannotRead() throws IOException {
        Path file = file("A=1\nnonsense\n3=x\n");

        assertThatThrownBy(() -> EnvFile.read(file))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining(".env:2:")
                .hasMessageContaining(".env:3:")
                .hasMessage(script(file, Map.of()).strip());
    }

    @Test
    void takesAMissingFileForAnEmptyOne() throws IOException {
        assertThat(EnvFile.read(folder.resolve("none"))).isEmpty();
    }

    static Stream<Arguments> spellings() {
        return Stream.of(
                Arguments.of("export KEY=off", "off"),
                Arguments.of("  export\tKEY = two words \n", "two words"),
                Arguments.of("\uFEFFKEY=\"off\"\r\n\r\n  # comment\r\n", "off"),
                Arguments.of("KEY=first\nKEY=last\nKEY_FILE=other\n#KEY=comment\n", "last"),
                Arguments.of("KEY=\"Ann's папка\"", "Ann's папка"),
                Arguments.of("KEY='a=b # c'", "a=b # c"),
                Arguments.of("KEY=\"", "\""),
                Arguments.of("KEY=$HOME\\n$(echo x)*", "$HOME\\n$(echo x)*"),
                Arguments.of("KEY=first\nKEY=", ""));
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void theScriptsReadTheSameValue(String text, String value) throws IOException {
        Path file = file(text);

        assertThat(EnvFile.read(file)).containsEntry("KEY", value);
        assertThat(script(file, Map.of())).isEqualTo(value);
    }

    @Test
    void theScriptsPreferEvenAnEmptyVariableToTheFile() throws IOException {
        assertThat(script(file("KEY=file"), Map.of("KEY", ""))).isEmpty();
    }

    private static String script(Path file, Map<String, String> environment) throws IOException {
        ProcessBuilder bash = new ProcessBuilder(
                "bash", "-euc", ". ../settings.sh; read_env_file \"$0\"; setting KEY ''", file.toString());
        bash.environment().remove("KEY");
        bash.environment().putAll(environment);
        return new String(
                bash.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve(".env"), text);
    }
}
