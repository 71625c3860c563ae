package io.landfall.system.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;

/** Daily weather in a CSV file that takes long enough to be interrupted, and the sum of its precipitation. */
record LargeFile(String content, long precipitationTenths) {
    static final String DATASET = "climate-large";

    static LargeFile of(int rows) {
        StringBuilder csv = new StringBuilder("location,date,precipitation,temp_max,temp_min,wind,weather\n");
        LocalDate day = LocalDate.of(1900, 1, 1);
        long precipitation = 0;
        for (int row = 0; row < rows; row++) {
            int tenths = row % 997;
            precipitation += tenths;
            csv.append("Station ").append((char) ('A' + row % 3)).append(',').append(day.plusDays(row % 700L));
            csv.append(',').append(tenths / 10).append('.').append(tenths % 10).append(",20.5,10.5,3.2,sun\n");
        }
        return new LargeFile(csv.toString(), precipitation);
    }

    /** The sample's rules without its workbooks and its form, which take longer for so many rows than the job does. */
    static Path writeContract(Path folder) throws IOException {
        String sample = Files.readString(Path.of("../../datasets/climate-daily.odcs.yaml"));
        String rules = sample.substring(0, sample.indexOf("\ncustomProperties:"));
        return Files.writeString(
                folder.resolve(DATASET + ".odcs.yaml"),
                rules.replace("id: climate-daily", "id: " + DATASET)
                        + "\ncustomProperties: [{property: landfall.report, value: {form: data-quality}}]\n");
    }
}
