package io.landfall.rows.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractSql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code docs/pictures/macros.svg} shows what macros do. {@code mvn -Dquick test -pl flink-job -am -Dtest=MacrosPictureTest
 * -Dsurefire.failIfNoSpecifiedTests=false -Dpage.write=true} draws it anew.
 */
class MacrosPictureTest {
    private static final Path PICTURE = Path.of("../../docs/pictures/macros.svg");
    private static final int ROWS = 90;
    private static final int WIDTH = 400;
    private static final int HEIGHT = 190;
    private static final List<String> CALLS =
            List.of("rolling(x, 9, _row)", "smooth(x, 9, _row)", "despike(x, 8, _row)", "section(x > 10, _row)");

    @TempDir
    private Path folder;

    /** Two slow waves with some noise; the third picture has spikes, too. */
    private static double value(int row, int picture) {
        double wave = 7 * Math.sin(row / 14.0);
        double noise = row * row % 101 * 31L % 101 / 101.0 * 4 - 2;
        double spike = picture == 2 && row % 29 == 11 ? (wave > 0 ? -12 : 12) : 0;
        return 10 + wave + (picture == 3 ? 0 : noise) + spike;
    }

    private List<Double> after(int picture) throws Exception {
        Path its = Files.createDirectory(folder.resolve("p" + picture));
        StringBuilder csv = new StringBuilder("_row,x\n");
        for (int row = 1; row <= ROWS; row++) {
            csv.append(row).append(',').append(value(row, picture)).append('\n');
        }
        String sql = "CREATE VIEW result AS SELECT _row, CAST(" + CALLS.get(picture) + " AS DOUBLE) AS y FROM input";
        return SqlRun.of(
                        its,
                        Files.writeString(its.resolve("x.csv"), csv),
                        ROWS,
                        new ContractSql(sql, List.of()),
                        Map.of())
                .read("y", SqlProcess.result(0), "_row")
                .stream()
                .map(row -> Double.valueOf(row.get(0)))
                .toList();
    }

    private static String points(List<Double> values) {
        StringBuilder points = new StringBuilder();
        for (int row = 0; row < values.size(); row++) {
            points.append(String.format(Locale.ROOT, "%.1f,%.1f ", 15 + row * 4.1, 175 - values.get(row) * 5.8));
        }
        return points.toString().strip();
    }

    private String picture(int picture) throws Exception {
        List<Double> before = IntStream.rangeClosed(1, ROWS)
                .mapToObj(row -> value(row, picture))
                .toList();
        List<Double> after = after(picture);
        StringBuilder svg = new StringBuilder(String.format(
                "<g transform=\"translate(%d %d)\"><text x=\"15\" y=\"22\">%s</text>%n",
                picture % 2 * WIDTH, picture / 2 * HEIGHT, CALLS.get(picture).replace(">", "&gt;")));
        if (picture == 3) { // sections have numbers, not a course
            int colour = 0;
            for (int row = 0; row < ROWS; row++) {
                colour += row > 0 && !after.get(row).equals(after.get(row - 1)) ? 1 : 0;
                svg.append(String.format(
                        Locale.ROOT,
                        "<rect class=\"s%d\" shape-rendering=\"crispEdges\" x=\"%.1f\" y=\"40\" width=\"4.2\" height=\"140\"/>%n",
                        colour % 2,
                        13 + row * 4.1));
            }
        }
        svg.append("<polyline class=\"before\" points=\"")
                .append(points(before))
                .append("\"/>\n");
        if (picture != 3) {
            svg.append("<polyline class=\"after\" points=\"")
                    .append(points(after))
                    .append("\"/>\n");
        }
        return svg.append("</g>\n").toString();
    }

    @Test
    void thePictureShowsWhatTheMacrosDo() throws Exception {
        StringBuilder svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 800 380" font-family="sans-serif" font-size="14">
                <title>Values before and after each macro</title>
                <style>polyline{fill:none;stroke-width:1.2;stroke:#9a9a9a}.after{stroke:#0f6cbd;stroke-width:2.2}
                .s0{fill:#dbe9f7}.s1{fill:#f7e6cf}text{fill:#222}</style>
                <rect width="800" height="380" fill="#fff"/>
                """);
        for (int picture = 0; picture < CALLS.size(); picture++) {
            svg.append(picture(picture));
        }
        svg.append("</svg>\n");
        if (Boolean.getBoolean("page.write")) {
            Files.writeString(PICTURE, svg);
        }
        assertThat(svg.toString()).isEqualTo(Files.readString(PICTURE));
    }
}
