package io.landfall.local.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProbeTest {
    @Test
    void missesAHeartbeatThatHasStopped(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("heartbeat");
        Probe probe = Probe.heartbeat(file);
        assertThat(probe.answers()).as("a process that never had one").isTrue();

        Files.createFile(file);
        assertThat(probe.answers()).isTrue();

        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(20)));
        assertThat(probe.answers()).isFalse();
    }

    @Test
    void doesNotBlameTheTaskManagerForAMissingJobManager() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            ListenPort port = new ListenPort(notListening.getLocalPort(), "LANDFALL_PORT_FLINK");

            assertThat(Probe.http(port).answers()).isFalse();
            assertThat(Probe.taskManager(port).answers()).isTrue();
        }
    }
}
