package io.landfall.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SystemConsoleTest {
    @Test
    void writesALongTextInTheCodePageWithPlainPunctuation() {
        Charset codePage = Charset.forName("IBM866");
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        SystemConsole.recoded(new PrintStream(screen, true, StandardCharsets.UTF_8), codePage)
                .print("«Счёт» → 1–2… █".repeat(2000));
        assertThat(screen.toString(codePage)).isEqualTo("\"Счёт\" > 1-2... █".repeat(2000));
    }
}
