package io.landfall.samples;

import java.io.IOException;

/** The process that answers like the APIs of the examples, for machines that can't reach them. */
public final class SampleApis {
    private SampleApis() {}

    /**
     * Answers until the process ends.
     *
     * @param arguments port and seed
     */
    @SuppressWarnings("resource") // ends with the process
    public static void main(String[] arguments) throws IOException, InterruptedException {
        new WeatherApi(Integer.parseInt(arguments[0]), Long.parseLong(arguments[1]), 0)
                .add("/api/", RandomUsers::answer);
        Thread.currentThread().join();
    }
}
