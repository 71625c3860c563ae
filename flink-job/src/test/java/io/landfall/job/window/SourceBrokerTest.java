package io.landfall.job.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class SourceBrokerTest {
    @Test
    void readsNothingBehindAnEmptyLogin() throws IOException {
        InputStream staysOpen = new ByteArrayInputStream(new byte[] {'{', '}'}) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                assertThat(available())
                        .as("bytes left; a pipe would block without any")
                        .isPositive();
                return super.read(into, offset, length);
            }
        };

        assertThat(SourceBroker.read("broker:9092", staysOpen).login()).isEmpty();
    }
}
