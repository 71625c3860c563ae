package io.landfall.system.release;

import static io.landfall.system.Assertion.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.List;

/** Continues the work of {@code build/fixture/history.sh}. Expected values are sums of its rows. */
record HistoryData(RestoredSystem system, ReleaseFixture release) {
    private static final String API = "/api/datasets/invoices/";

    /** Releases before 1.2 had no histories. */
    static boolean isIn(ReleaseFixture release) {
        return release.isAtLeast("1.2.0");
    }

    void check() throws Exception {
        checkWhatWasStored();
        checkClosedPeriod();
        checkTokens();
    }

    private void checkWhatWasStored() throws Exception {
        awaitInvoices("6 1610.00");
        system.succeed("verify", "invoices", "--from", "2000-01-01", "--to", "2100-01-01");
        List<JsonNode> changes = changes(system.succeed("history", "invoices", "--json", "--limit", "100"));
        assertThat(recordedChanges())
                .isNotEmpty()
                .allSatisfy(
                        recorded -> assertThat(changes).anyMatch(change -> ReleaseTrial.includes(change, recorded)));
        system.awaitValue("SELECT verdict || ' ' || exceedances FROM pumps_verdict", "fail 1");
        assertThat(system.page("GET", "/datasets/scrap", "").statusCode()).isEqualTo(404);
    }

    /** Without February's file, the invoice that it had updated counts with its first amount. */
    private void checkClosedPeriod() throws Exception {
        system.succeed(
                "accept",
                "invoices",
                "--change",
                recordedChanges().get(1).path("number").asText());
        awaitInvoices("4 730.00");
        system.succeed("answer", "invoices", "store");
        awaitInvoices("5 1330.00");
    }

    /** The file updates a key of the release, and has a line that a mark leaves out. */
    private void checkTokens() throws Exception {
        HttpResponse<String> upload = withToken(
                "send",
                "PUT",
                API + "files/april.csv",
                "id,day,client,amount\n7,2024-03-13,Yard,75\n0,2024-04-13,Specimen,7\n8,2024-04-14,Mill,800\n");
        assertThat(upload.statusCode()).as(upload.body()).isEqualTo(202);
        String result = upload.headers().firstValue("Location").orElseThrow();
        eventually(() -> assertThat(
                        ReleaseTrial.json(withToken("send", "GET", result, "").body())
                                .path("status")
                                .asText())
                .isEqualTo("stored"));
        awaitInvoices("6 2135.00");
        eventually(
                () -> assertThat(withToken("read", "GET", API + "rows.csv", "").body())
                        .hasLineCount(7)
                        .contains("110.00"));
    }

    private HttpResponse<String> withToken(String access, String method, String path, String body) throws Exception {
        return system.api(release.lines("token-" + access + ".txt").get(0), method, path, body);
    }

    /** The newest first: the late file, then the withdrawal that is held. */
    private List<JsonNode> recordedChanges() throws Exception {
        return changes(Files.readString(release.file("history.json")));
    }

    private static List<JsonNode> changes(String history) {
        return ReleaseTrial.json(history).path("changes").valueStream().toList();
    }

    private void awaitInvoices(String countAndSum) throws Exception {
        system.awaitValue("SELECT count(*) || ' ' || sum(amount) FROM invoices", countAndSum);
    }
}
