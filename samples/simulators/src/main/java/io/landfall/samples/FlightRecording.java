package io.landfall.samples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;

/** Writes the sample {@code flights}: one circuit of a light aircraft, with a steep turn and a firm landing. */
public final class FlightRecording {
    private static final int ROWS_A_SECOND = 5;
    private static final int SECONDS = 300;
    private static final double LIFT_OFF = 40;
    private static final double TOUCHDOWN = 260;

    // Pairs of a second and the value at that second.
    private static final double[] AIRSPEED = {
        0, 0, 8, 16, 20, 18, LIFT_OFF, 105, 60, 135, 110, 140, 140, 196, 170, 190, 205, 135, 245, 120, TOUCHDOWN, 98,
        280, 18, 292, 15, SECONDS, 0
    };
    private static final double[] HEIGHT = {0, 0, LIFT_OFF, 0, 120, 300, 170, 304, TOUCHDOWN, 0, SECONDS, 0};
    private static final double[] BANK = {
        0, 0, 85, 0, 92, 25, 118, 25, 125, 0, 148, 0, 154, 45, 168, 45, 174, 0, SECONDS, 0
    };

    private FlightRecording() {}

    public static void main(String[] arguments) throws IOException {
        Random random = new Random(14);
        StringBuilder text = new StringBuilder("""
                Number: 14
                Date: 2026-03-18
                Aircraft: Light trainer 02
                Take-off mass: 1040 kg
                Aim: Measure the loads of one circuit with the new landing gear
                Time (s),Airspeed (km/h),Height (m),Bank (°),Load factor (g)
                """);
        for (int row = 0; row < SECONDS * ROWS_A_SECOND; row++) {
            double time = (double) row / ROWS_A_SECOND;
            double bank = at(BANK, time);
            text.append(String.format(
                    Locale.ROOT,
                    "%.1f,%.1f,%.1f,%.1f,%.2f\n",
                    time,
                    at(AIRSPEED, time) + random.nextDouble(),
                    at(HEIGHT, time) + random.nextDouble() / 4,
                    bank + random.nextDouble(),
                    loadFactor(time, bank) + (random.nextDouble() - 0.5) / 12));
        }
        Files.writeString(Path.of(arguments[0]), text);
    }

    /** That of a level turn, and after the touchdown a damped oscillation of the landing gear. */
    private static double loadFactor(double time, double bank) {
        double since = time - TOUCHDOWN;
        double impact = since > 0 ? 1.75 * StrictMath.exp(-since * 1.1) * StrictMath.sin(since * 5.5) : 0;
        return 1 / StrictMath.cos(Math.toRadians(bank)) + impact;
    }

    /** The value on a smooth curve through the points. */
    private static double at(double[] points, double time) {
        int from = 0;
        while (points[from + 2] <= time) {
            from += 2;
        }
        double share = (time - points[from]) / (points[from + 2] - points[from]);
        return points[from + 1] + (points[from + 3] - points[from + 1]) * share * share * (3 - 2 * share);
    }
}
