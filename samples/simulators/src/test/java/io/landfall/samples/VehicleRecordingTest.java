package io.landfall.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VehicleRecordingTest {
    private static final Path SAMPLES = Path.of("..");

    @Test
    void writesTheCommittedRecordingAgain(@TempDir Path folder) throws IOException {
        Path recording = folder.resolve("run.csv");
        Path rejects = folder.resolve("rejects.csv");
        VehicleRecording.main(new String[] {recording.toString(), rejects.toString()});

        assertThat(recording).hasSameBinaryContentAs(SAMPLES.resolve("vehicle-recording/run-0417.csv"));
        assertThat(rejects).hasSameBinaryContentAs(SAMPLES.resolve("expected/vehicle-recording.rejects.csv"));
    }
}
