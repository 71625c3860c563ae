package io.landfall.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlightRecordingTest {
    @Test
    void writesTheCommittedFlightAgain(@TempDir Path folder) throws IOException {
        Path flight = folder.resolve("flight.csv");

        FlightRecording.main(new String[] {flight.toString()});

        assertThat(flight).hasSameBinaryContentAs(Path.of("../flights/demo-flights/Flight 14.csv"));
    }
}
