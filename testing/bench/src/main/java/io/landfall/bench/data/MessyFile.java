package io.landfall.bench.data;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;

/** Rewrites a file of sensor readings as a spreadsheet would save it. The rows and their values stay the same. */
final class MessyFile {
    private static final int TEMPERATURE = 4;
    private static final int HUMIDITY = 5;
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

    private MessyFile() {}

    /** Adds a title and a total row, and puts semicolons between the fields; none of these has quotes. */
    static void rewrite(Path file) throws IOException {
        Path messy = file.resolveSibling("messy.tmp");
        BigDecimal temperature = BigDecimal.ZERO;
        BigDecimal humidity = BigDecimal.ZERO;
        try (BufferedReader in = Files.newBufferedReader(file);
                BufferedWriter out = Files.newBufferedWriter(messy)) {
            out.write("Readings of all sensors\n\n");
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] fields = line.split(",", -1);
                temperature = temperature.add(number(fields[TEMPERATURE]));
                humidity = humidity.add(number(fields[HUMIDITY]));
                out.write(line.replace(',', ';') + "\n");
            }
            out.write("Total;;;;" + temperature.toPlainString() + ";" + humidity.toPlainString() + ";;\n");
        }
        Files.move(messy, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** As in a spreadsheet, a text adds nothing to a sum. */
    private static BigDecimal number(String field) {
        return NUMBER.matcher(field).matches() ? new BigDecimal(field) : BigDecimal.ZERO;
    }
}
