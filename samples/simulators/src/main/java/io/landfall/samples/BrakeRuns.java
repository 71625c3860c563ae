package io.landfall.samples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;

/** Writes the sample {@code brakes}: three runs in which a van with a growing load stops from 90 km/h. */
public final class BrakeRuns {
    private static final int ROWS_A_SECOND = 10;
    private static final int SECONDS = 40;
    private static final double TOP_SPEED = 25;
    private static final double DISC_JOULES_A_KELVIN = 3200;

    private BrakeRuns() {}

    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        for (int run = 1; run <= 3; run++) {
            int mass = 1600 + 400 * run;
            Files.writeString(folder.resolve("stop-" + run + ".csv"), recording(run, mass));
            Files.writeString(folder.resolve("stop-" + run + ".yaml"), String.format(Locale.ROOT, """
                    number: %d
                    date: 2025-04-2%d
                    aim: Check the brakes after a change of pads
                    mass: %d kg
                    """, run, run, mass));
        }
    }

    /** The disc is read once a second, and the pressure has one spike. */
    private static String recording(int run, int mass) {
        Random random = new Random(run);
        StringBuilder text = new StringBuilder("Time (s),Speed (km/h),Deceleration (m/s2),Pressure (bar),Disc (°C)\n");
        double speed = 0;
        double pressure = 0;
        double disc = 60;
        for (int row = 0; row < SECONDS * ROWS_A_SECOND; row++) {
            double time = (double) row / ROWS_A_SECOND;
            pressure += ((time >= 24 && speed > 0 ? 80 : 0) - pressure) / 3;
            double force = speed > 0 ? 170 * pressure : 0;
            double deceleration = force / mass - (time >= 3 && time < 24 ? Math.min(2, TOP_SPEED - speed) : 0);
            speed = Math.max(0, speed - deceleration / ROWS_A_SECOND);
            disc += (force * speed / DISC_JOULES_A_KELVIN - (disc - 20) / 60) / ROWS_A_SECOND;
            text.append(String.format(
                    Locale.ROOT,
                    "%.1f,%.1f,%.2f,%.1f,%s\n",
                    time,
                    speed * 3.6,
                    deceleration + random.nextDouble() / 10,
                    pressure + random.nextDouble() / 2 + (row == 100 + 20 * run ? 180 : 0),
                    row % ROWS_A_SECOND == 0 ? String.format(Locale.ROOT, "%.1f", disc) : ""));
        }
        return text.toString();
    }
}
