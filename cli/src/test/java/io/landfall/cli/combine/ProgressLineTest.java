package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ProgressLineTest {
    @Test
    void cutsALongTextAndErasesItWithoutEscapeSequences() {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        ProgressLine line = new ProgressLine(new PrintStream(screen, true, StandardCharsets.UTF_8), true);
        line.show("x".repeat(200));
        line.end();
        assertThat(screen.toString(StandardCharsets.UTF_8)).matches("[\r ]*\rx{60}\r {60}\r");
    }
}
