package io.landfall.samples;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Readings of weather stations, which follow from a seed. Some are faulty: a sensor that fails says -999.9. */
public final class SensorReadings {
    private static final Map<String, String> OPTIONS =
            Map.of("--rate", "500", "--seconds", "40", "--stations", "5", "--seed", "1", "--faulty", "0.01");
    private static final double BROKEN = -999.9;
    private static final int PER_MILLE = 1_000;

    private final Random random;
    private final double faulty;
    private final List<double[]> weather = new ArrayList<>();
    private int next;

    /**
     * Begins with the first station.
     *
     * @param stations how many there are
     * @param faulty share of faulty readings, such as 0.01
     */
    public SensorReadings(long seed, int stations, double faulty) {
        this.random = new Random(seed);
        this.faulty = faulty;
        for (int i = 0; i < stations; i++) {
            weather.add(new double[] {5 + random.nextInt(20), 30 + random.nextInt(60), 990 + random.nextInt(40)});
        }
    }

    /**
     * A reading.
     *
     * @param time in milliseconds since 1970
     * @param temperature in °C
     * @param humidity in per cent
     * @param pressure in hPa
     */
    public record Reading(String station, long time, BigDecimal temperature, BigDecimal humidity, BigDecimal pressure) {
        /** Whether the sensor failed. */
        public boolean isFaulty() {
            return temperature.doubleValue() == BROKEN;
        }

        /** The reading as a message. */
        public String json() {
            return "{\"station\":\"%s\",\"time\":%d,\"temperature\":%s,\"humidity\":%s,\"pressure\":%s}"
                    .formatted(station, time, temperature, humidity, pressure);
        }
    }

    /** The next station's reading at a time. */
    public Reading next(long time) {
        int station = next;
        next = (next + 1) % weather.size();
        double[] now = weather.get(station);
        now[0] += random.nextGaussian() / 10;
        now[1] = Math.min(100, Math.max(5, now[1] + random.nextGaussian() / 5));
        now[2] += random.nextGaussian() / 50;
        boolean fails = random.nextDouble() < faulty;
        return new Reading(
                "station-" + (station + 1), time, tenths(fails ? BROKEN : now[0]), tenths(now[1]), tenths(now[2]));
    }

    private static BigDecimal tenths(double value) {
        return BigDecimal.valueOf(Math.round(value * 10), 1);
    }

    /**
     * Writes readings as they are made, one a line.
     *
     * @param arguments {@code --rate} a second, {@code --seconds}, {@code --stations}, {@code --seed}, {@code --faulty}
     */
    @SuppressWarnings("SystemOut") // its purpose
    public static void main(String[] arguments) throws InterruptedException {
        Map<String, String> options = new TreeMap<>(OPTIONS);
        for (int i = 0; i + 1 < arguments.length; i += 2) {
            if (options.replace(arguments[i], arguments[i + 1]) == null) {
                throw new IllegalArgumentException("there is no " + arguments[i] + ", only " + OPTIONS.keySet());
            }
        }
        SensorReadings readings = new SensorReadings(
                Long.parseLong(options.get("--seed")),
                Integer.parseInt(options.get("--stations")),
                Double.parseDouble(options.get("--faulty")));
        long rate = Long.parseLong(options.get("--rate"));
        long begin = System.currentTimeMillis();
        for (long sent = 0; sent < rate * Long.parseLong(options.get("--seconds")); sent++) {
            long time = begin + sent * PER_MILLE / rate;
            long early = time - System.currentTimeMillis();
            if (early > 0) {
                System.out.flush();
                TimeUnit.MILLISECONDS.sleep(early);
            }
            System.out.println(readings.next(time).json());
        }
    }
}
