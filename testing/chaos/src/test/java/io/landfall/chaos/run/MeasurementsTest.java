package io.landfall.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chaos.run.Measurements.Measure;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MeasurementsTest {
    /** Threads of the report service in a soak run. */
    private static final List<Double> BURSTS = values(187, 66, 67, 65, 67, 78, 67, 65, 73, 171, 192, 187);

    @Test
    void aSmallLeakOfThreadsShowsBelowTheBursts() {
        assertThat(Measure.THREADS.grows(BURSTS, values(97, 96, 187, 98, 97, 99, 96, 98, 97, 201, 97, 98)))
                .isTrue();
    }

    @Test
    void threadsThatComeAndGoAreNoGrowth() {
        assertThat(Measure.THREADS.grows(BURSTS, values(67, 183, 188, 187, 192, 185, 67, 67, 206, 185, 186, 65)))
                .isFalse();
    }

    @Test
    void threadsThatStayAreGrowth() {
        assertThat(Measure.THREADS.grows(values(60, 62, 64, 66, 68), values(80, 82, 84, 86, 88)))
                .isTrue();
    }

    @Test
    void threadsThatStayAreGrowthBetweenBurstsToo() {
        assertThat(Measure.THREADS.grows(BURSTS, values(107, 223, 228, 227, 232, 225, 107, 107, 246, 225, 226, 105)))
                .isTrue();
    }

    @Test
    void anEarlyPeakDoesNotHideGrowingMemory() {
        assertThat(Measure.MEMORY.grows(values(50, 51, 120, 52, 53), values(78, 79, 80, 81, 82)))
                .isTrue();
    }

    private static List<Double> values(int... values) {
        return IntStream.of(values).asDoubleStream().boxed().toList();
    }
}
