package io.landfall.format;

import static io.landfall.format.OfficeFiles.biff;
import static io.landfall.format.OfficeFiles.dbf;
import static io.landfall.format.OfficeFiles.ods;
import static io.landfall.format.OfficeFiles.utf8;
import static io.landfall.format.OfficeFiles.xls;
import static io.landfall.format.OfficeFiles.xlsx;
import static io.landfall.format.OfficeFiles.xmlSpreadsheet;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.format.container.Container;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits in docs/reference/limits.md hold in a JVM of 256 MB. {@code -Dlandfall.large=true} adds the files that take long. */
@Tag("heavy")
class OfficeLimitsTest {
    private static final int MB = 1 << 20;
    private static final boolean LARGE = Boolean.getBoolean("landfall.large");

    @TempDir
    private Path folder;

    private final List<String> expected = new ArrayList<>();

    /** Prints the outcome of each file in a folder. */
    static final class Run {
        private Run() {}

        public static void main(String[] arguments) throws IOException {
            try (Stream<Path> files = Files.list(Path.of(arguments[0]))) {
                for (Path file : files.sorted().toList()) {
                    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                    String outcome = outcome(file);
                    long millis = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1_000_000;
                    System.out.println(file.getFileName() + ": " + outcome + " in " + millis + " ms");
                }
            }
        }

        private static String outcome(Path file) throws IOException {
            HostileRun.Ignored sink = new HostileRun.Ignored();
            long rows = 0;
            try (Container container =
                            Container.open(new OfficeFiles.Local(file, Files.size(file)), ContentLimits.DEFAULT);
                    RecordReader reader =
                            Formats.open(FormatContract.texts(Formats.of(container, 0), "a"), container, 0)) {
                while (reader.read(sink)) {
                    rows += sink.rows;
                    sink.rows = 0;
                }
                return sink.malformed > 0 ? "quarantine" : "rows " + (rows + sink.rows);
            } catch (UnreadableFileException e) {
                return e.reason();
            } catch (OutOfMemoryError | StackOverflowError e) {
                return e.toString();
            }
        }
    }

    @Test
    void readsWhatIsWithinThemAndRefusesTheRest(@TempDir Path logs) throws IOException, InterruptedException {
        sheets();
        binaryFiles();
        pages();
        documents();
        if (LARGE) {
            largeFiles();
        }
        Path log = logs.resolve("out.txt");
        Process run = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Run.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        run.waitFor(15, TimeUnit.MINUTES);
        run.destroyForcibly();
        System.out.println(Files.readString(log));
        assertThat(Files.readAllLines(log))
                .as("each in less than 10 s, or 100 s with the large ones")
                .map(line -> line.replaceFirst(LARGE ? " in \\d{1,5} ms" : " in \\d{1,4} ms", ""))
                .containsAll(expected);
    }

    private void add(String name, String outcome, byte[] file) throws IOException {
        Files.write(folder.resolve(name), file);
        expected.add(name + ": " + outcome);
    }

    private void add(String name, String outcome, String text) throws IOException {
        add(name, outcome, utf8(text));
    }

    /** Adds a file at a limit, and one beyond it. */
    private void limit(String name, int max, int rows, String beyond, IntFunction<byte[]> file) throws IOException {
        add(name + " at the limit", "rows " + rows, file.apply(max));
        add(name + " beyond the limit", beyond, file.apply(max + 1));
    }

    private static String numbered(int count, String template) {
        return IntStream.range(0, count)
                .mapToObj(i -> template.replace("#", String.valueOf(i)))
                .collect(Collectors.joining());
    }

    private static byte[] repeated(int rows, int columns, int span, String text) {
        return ods(
                "",
                "<table><table-row number-rows-repeated='" + rows + "'><table-cell number-columns-repeated='" + columns
                        + "' number-rows-spanned='" + span + "'><p>" + text + "</p></table-cell></table-row></table>");
    }

    private void sheets() throws IOException {
        limit("rows", MB, MB - 1, "corrupt", count -> repeated(count, 1, 1, "x"));
        limit("columns", 16_384, 1, "corrupt", count -> repeated(2, count, 1, "x"));
        limit("cell", MB, 1, "too-long", count -> repeated(2, 1, 1, "x".repeat(count)));
        limit("merges", 2_000, 1_999, "too-long", count -> repeated(count, 1_000, 2, "x"));
        limit("sheets", 10_000, 0, "too-long", count -> ods("", "<table/>".repeat(count)));
        limit(
                "sparse sheets",
                50,
                0,
                "too-long",
                count -> xmlSpreadsheet(
                        "<Worksheet><Table><Row Index='1000000'><Cell Index='16384'><Data>x</Data></Cell></Row></Table></Worksheet>"
                                .repeat(count)));
        limit(
                "row",
                31,
                1,
                "quarantine",
                count -> xlsx(
                        "<w><row><c><v>1</v></c></row><row>" + "<c t='s'><v>0</v></c>".repeat(count) + "</row></w>",
                        "<sst><si><t>" + "x".repeat(MB - 1) + "</t></si></sst>"));
        add("ods of one repeated cell", "expansion", repeated(MB, 16_384, 1, "x"));
        add("ods of repeated spaces", "too-long", repeated(MB, 16_384, 1, "<s c='1000000'/>"));
    }

    private void binaryFiles() throws IOException {
        byte[] empty = xls(List.of(), List.of());
        add("xls beyond 64 MB", "too-long", Arrays.copyOf(empty, 64 * MB + 1));
        add("xls with a false count of texts", "rows 0", xls(List.of(biff(0xFC, -1, 0x7FFF, -1, 0x7FFF)), List.of()));
        add("xls with a false count of merges", "corrupt", xls(List.of(), List.of(biff(0xE5, -1))));
        ByteBuffer file = ByteBuffer.wrap(empty).order(ByteOrder.LITTLE_ENDIAN);
        int directory = file.getInt(48);
        add(
                "xls with an endless directory",
                "corrupt",
                file.putInt(512 * (file.getInt(76) + 1) + 4 * directory, directory)
                        .array());
        add(
                "xls with a false count of sectors",
                "truncated",
                file.putInt(44, 30_000).array());
        add("dbf with the longest record", "rows 1", dbf(0, "a:C:65534", utf8(" ".repeat(65_535))));
    }

    private void pages() throws IOException {
        add("page with a long row", "rows 0", "<table><tr>" + ("<td>" + "x".repeat(200)).repeat(10_000) + "</table>");
        add("page with an endless row", "too-long", "<table><tr><td>" + "x".repeat(3 * MB));
        add("page of nested tables", "too-long", "<table><tr><td>".repeat(200_000));
        add(
                "page of copied elements",
                "too-long",
                "<html><p>" + numbered(12, "<b id=#" + numbered(100, " a#") + ">") + "<p>x".repeat(400_000));
        add(
                "page with tables in an endless row",
                "too-long",
                "<table><tr>" + ("<td>" + "<br>".repeat(1_000) + "<td><table><tr><td>a<td>b</table>").repeat(2_000));
        add("page of new names", "too-long", "<table>" + numbered(50_000, "<tr><td><x#>") + "</table>");
        add(
                "page with a wide span",
                "rows 50000",
                "<table><tr><td colspan=16000 rowspan=0>a" + "<tr><td>x".repeat(50_000) + "</table>");
    }

    private static byte[] document(String content) {
        return utf8("<?xml version='1.0'?><d><r a='1'/><r a='1'>" + content + "</r></d>");
    }

    private void documents() throws IOException {
        limit("levels", 98, 2, "corrupt", count -> document("<a>".repeat(count) + "</a>".repeat(count)));
        limit("names", 1_997, 2, "corrupt", count -> document(numbered(count, "<n#/>")));
        limit("paths", 49, 2, "corrupt", count -> document(numbered(count, "<n#>" + numbered(101, "<n#/>") + "</n#>")));
        limit("tag", MB - 9, 2, "too-long", count -> document("<a b='" + "x".repeat(count) + "'/>"));
        limit("values", 99_999, 2, "quarantine", count -> document("<a/>".repeat(count)));
        limit("record", 16 * MB - 3, 2, "quarantine", count -> document("x".repeat(count)));
        add("xml of new namespaces", "corrupt", document(numbered(3_000, "<a xmlns='#'/>")));
        add("xml of new instructions", "corrupt", document(numbered(3_000, "<?a#?>")));
        add("xml with an endless reference", "too-long", document("&#" + "0".repeat(3 * MB) + "65;"));
    }

    private void largeFiles() throws IOException {
        limit("page rows", MB, MB - 1, "corrupt", count -> utf8("<table>" + "<tr><td>x".repeat(count) + "</table>"));
        limit(
                "page megabytes",
                255,
                255 * 1_024 - 1,
                "too-long",
                count -> utf8("<table>" + ("<tr><td>" + "x".repeat(1_016)).repeat(count * 1_024) + "</table>"));
        limit(
                "shared megabytes",
                128,
                0,
                "too-long",
                count -> xlsx(
                        "<w/>",
                        "<sst>" + ("<si><t>" + "x".repeat(1_024) + "</t></si>").repeat(count * 1_024) + "</sst>"));
        limit(
                "shared texts",
                8_000_000,
                0,
                "too-long",
                count -> xlsx("<w/>", "<sst>" + "<si><t>0123456789abcdef</t></si>".repeat(count) + "</sst>"));
        add("xlsx of formatted texts", "rows 0", xlsx("<w/>", "<sst>" + "<si><r/></si>".repeat(3_000_000) + "</sst>"));
        List<byte[]> texts = new ArrayList<>(List.of(biff(0xFC, -1, 0x7FFF, -1, 0x7FFF)));
        texts.addAll(Collections.nCopies(11_000, biff(0x3C, new int[3_000])));
        add("xls of empty texts", "too-long", xls(texts, List.of()));
        add(
                "xls of 63 MB",
                "rows 65535",
                xls(
                        List.of(),
                        IntStream.range(0, 65_536)
                                .mapToObj(row -> biff(0xBD, Arrays.copyOf(new int[] {row}, 3 + 3 * 165)))
                                .toList()));
    }
}
