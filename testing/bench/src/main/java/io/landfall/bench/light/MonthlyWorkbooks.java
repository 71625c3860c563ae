package io.landfall.bench.light;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Uploads a workbook for one month after the other to a page, and waits until the page shows the new total. */
final class MonthlyWorkbooks {
    static final String DATASET = "deliveries";

    private static final int ROWS = 300;
    private static final LocalDate FIRST_MONTH = LocalDate.of(2020, 1, 1);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int POLL_MILLIS = 50;
    private static final Pattern TOTAL = Pattern.compile("(?s)id=\"grand-total\".*?<dd>(.*?)<(?:small|/dd)>");

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
    private final URI page;
    private int month;
    private long total;

    MonthlyWorkbooks(URI page) {
        this.page = page;
    }

    /** Returns the seconds from the start of the upload until the total includes it. */
    double uploadNext() throws IOException, InterruptedException {
        byte[] workbook = workbook(month);
        total += IntStream.of(amounts(month)).sum();
        String name = DATASET + "-" + YearMonth.from(FIRST_MONTH.plusMonths(month++)) + ".xlsx";
        long begin = System.nanoTime();
        send(HttpRequest.newBuilder(page.resolve("/inbox/" + DATASET + "/" + name))
                .PUT(HttpRequest.BodyPublishers.ofByteArray(workbook)));
        URI overview = page.resolve("/datasets/" + DATASET + "/overview");
        while (true) {
            String shown = shownTotal(send(HttpRequest.newBuilder(overview)));
            if (shown.equals(Long.toString(total))) {
                return (System.nanoTime() - begin) / 1e9;
            }
            if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
                throw new IOException(
                        "%s shows the total '%s' after %s, not %d".formatted(overview, shown, name, total));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** The digits of the total of all time; empty if the page has none. */
    static String shownTotal(String html) {
        Matcher found = TOTAL.matcher(html);
        return found.find() ? found.group(1).replaceAll("<[^>]*>|[.,]00?(?!\\d)|\\D", "") : "";
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IOException(response.uri() + " replied with " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    private static int[] amounts(int month) {
        return new Random(month).ints(ROWS, 100, 9_000).toArray();
    }

    /** The workbook of a month, counted from 0. */
    static byte[] workbook(int month) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook book = new Workbook(bytes, "Landfall", "1.0")) {
            Worksheet sheet = book.newWorksheet("Deliveries");
            List<String> header = List.of("Invoice", "Date", "Item", "Amount");
            for (int column = 0; column < header.size(); column++) {
                sheet.value(0, column, header.get(column));
            }
            int[] amounts = amounts(month);
            for (int row = 1; row <= ROWS; row++) {
                sheet.value(row, 0, "INV-" + (10_000 + month * ROWS + row));
                sheet.value(row, 1, FIRST_MONTH.plusMonths(month).plusDays((row - 1) * 28L / ROWS));
                sheet.style(row, 1).format("yyyy-mm-dd").set();
                sheet.value(row, 2, List.of("Sand", "Gravel", "Lime").get(row % 3));
                sheet.value(row, 3, amounts[row - 1]);
            }
        }
        return bytes.toByteArray();
    }
}
