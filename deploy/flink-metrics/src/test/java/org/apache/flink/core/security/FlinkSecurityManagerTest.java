package org.apache.flink.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.flink.util.FatalExitExceptionHandler;
import org.junit.jupiter.api.Test;

class FlinkSecurityManagerTest {
    @Test
    void aFatalErrorEndsTheProcessWithFlinksCode() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Failing.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).isEqualTo(Byte.toUnsignedInt((byte) FatalExitExceptionHandler.EXIT_CODE));
    }

    /** With Flink's own class, the handler throws instead, and this ends with 1. */
    static final class Failing {
        private Failing() {}

        public static void main(String[] arguments) {
            FatalExitExceptionHandler.INSTANCE.uncaughtException(Thread.currentThread(), new IllegalStateException());
        }
    }
}
