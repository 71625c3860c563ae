package io.landfall.system.release;

import static io.landfall.system.Assertion.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;

/** Continues the work of {@code build/fixture/offices.sh}. Expected values are sums of its rows. */
record OfficeData(RestoredSystem system, ReleaseFixture release) {
    private static final String TRIAL_REPORT = "/reports/table-summary-fb30153d271b40df";

    /** Release 1.0 had no senders, questions, saved forms or logins. */
    static boolean isIn(ReleaseFixture release) {
        return release.isAtLeast("1.1.0");
    }

    void check() throws Exception {
        checkWhatWasStored();
        checkForms();
        checkDecisions();
    }

    private void checkWhatWasStored() throws Exception {
        system.awaitValue("SELECT count(*) || ' ' || sum(amount) FROM orders", "13 75195.50");
        system.succeed("verify", "orders", "--from", "2000-01-01", "--to", "2100-01-01");
        assertThat(system.succeed("status", "--file", "orders/North/march-new.csv"))
                .contains("semicolons", "header in line 3");
        assertThat(page("/datasets/orders")).contains("Заказы");
        eventually(() -> assertThat(page("/datasets/orders/senders")).contains("not expected"));
        assertThat(page("/datasets/orders/senders/contact?sender=North")).contains("north@example.org");
        assertThat(page(release.lines("link.txt").get(0))).contains("wrong.csv").doesNotContain("faults.csv");
    }

    /** Only the uploaded form has the field, and its text holds for the file's next generation. */
    private void checkForms() throws Exception {
        assertThat(system.page("POST", "/datasets/orders/forms/by-sender/make", "")
                        .statusCode())
                .isEqualTo(200);
        assertThat(ReleaseTrial.text(system.awaitReport("orders", "docx")))
                .contains("North 120.50 ", "South 75,075.00 ");

        system.succeed("reprocess", "trials", "--file", "run.csv");
        eventually(() -> assertThat(page(TRIAL_REPORT + "-g2/fields")).contains("Fit for use"));
    }

    /** The new file needs the remembered order of day and month, the lasting replacement of "ten", and the edited minimum. */
    private void checkDecisions() throws Exception {
        assertThat(page("/questions")).contains("open.csv");
        system.succeed("answer", "orders", "DMY");
        system.awaitValue("SELECT day::text FROM orders WHERE item = 'urn'", "2024-03-04");

        Path later = system.inbox().resolve("orders/South/later.csv");
        Files.writeString(later, "item,day,amount\nvat,05/04/2024,ten\nwax,06/04/2024,0\nyarn,07/04/2024,13\n");
        system.awaitValue(
                "SELECT min(day) || ' ' || count(*) || ' ' || sum(amount) FROM orders WHERE item IN ('vat', 'wax', 'yarn')",
                "2024-04-05 2 23.00");
    }

    private String page(String path) throws Exception {
        return system.page("GET", path, "").body();
    }
}
