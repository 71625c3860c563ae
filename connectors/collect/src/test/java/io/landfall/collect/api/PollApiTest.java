package io.landfall.collect.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.collect.CollectorFixture;
import io.landfall.collect.handover.Obstacle;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.source.FetchOrder;
import io.landfall.contract.source.FetchProgress;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PollApiTest extends CollectorFixture {
    private static final String NOON = "2026-03-10T12:00";
    private static final String ORDER = "0123456789abcdef";

    private DatasetContract daily() {
        return contract(apiAt("/{from}"), "every: 1h");
    }

    /** Starts anew, and asks for the newest rows once. */
    private PollApi round(DatasetContract contract, String time) throws Exception {
        PollApi poll = new PollApi(
                contract, Instant.EPOCH, client, hdfs, job, new Obstacle(hdfs, dataset, at(time)), at(time));
        assertThat(poll.step()).isTrue();
        return poll;
    }

    private FetchProgress fetch(PollApi poll, String from, String to) throws Exception {
        FetchOrder order = new FetchOrder(LocalDate.parse(from), LocalDate.parse(to), "a test", at(NOON).instant());
        hdfs.write(Layout.fetchOrders(dataset) + "/" + ORDER + ".json", Json.bytes(order));
        await(() -> {
            poll.step();
            return names(Layout.fetchOrders(dataset)).isEmpty();
        });
        return Json.read(hdfs.bytes(Layout.fetchProgress(dataset, ORDER)).orElseThrow(), FetchProgress.class);
    }

    @Test
    void asksForEachPageOfEachMonth() throws Exception {
        DatasetContract paged = contract(
                apiAt("/{from}/{to}?page={page}"), "period: month", "delay: 2d", "values: {page: {from: 1, to: 2}}");

        assertThat(fetch(round(paged, NOON), "2026-02-15", "2026-12-31"))
                .isEqualTo(new FetchProgress(4, 4, 0, "", true));
        assertThat(land(4))
                .containsExactly(
                        "api:1/2026-03=[\"/2026-03-01/2026-03-08?page=1\"]",
                        "api:2/2026-03=[\"/2026-03-01/2026-03-08?page=2\"]",
                        "api:1/2026-02=[\"/2026-02-01/2026-02-28?page=1\"]",
                        "api:2/2026-02=[\"/2026-02-01/2026-02-28?page=2\"]");
        assertThat(api.takeRequests()).hasSize(4);
    }

    @Test
    void catchesUpWithTheDaysOnWhichItDidNotRun() throws Exception {
        fetch(round(daily(), NOON), "2026-03-08", "2026-03-10");
        api.takeRequests();

        round(daily(), "2026-03-12T00:30");

        assertThat(api.takeRequests()).containsExactly("/2026-03-10", "/2026-03-11", "/2026-03-12");
    }

    @Test
    void handsAnOpenDayOverAgainOnlyIfItHasChanged() throws Exception {
        api.reply("/2026-03-10", "200 [1]", "200 [1]", "200 [1, 2]");
        fetch(round(daily(), NOON), "2026-03-10", "2026-03-10");
        assertThat(land(1)).containsExactly("api:2026-03-10=[1]");

        for (String time : List.of("12:59", "13:00", "14:00")) {
            fetch(round(daily(), "2026-03-10T" + time), "2026-03-10", "2026-03-10");
        }

        assertThat(land(1)).containsExactly("api:2026-03-10=[1, 2]");
        assertThat(api.takeRequests()).hasSize(3);
    }

    @Test
    void asksAgainWhenTheAddressHasChanged() throws Exception {
        fetch(round(daily(), NOON), "2026-03-09", "2026-03-09");
        api.takeRequests();

        round(contract(apiAt("/v2/{from}"), "every: 1h"), "2026-03-10T12:01");

        assertThat(api.takeRequests()).containsExactly("/v2/2026-03-09", "/v2/2026-03-10");
    }

    @Test
    void keepsASnapshotThatWasFetchedJustBeforeACrash() throws Exception {
        DatasetContract snapshots = contract(apiAt("/now"), "every: 1h");
        api.reply("/now", "200 [1]", "200 [2]");
        round(snapshots, NOON);

        fetch(round(snapshots, "2026-03-10T15:20"), "2026-03-10", "2026-03-10");

        assertThat(land(2)).containsExactly("api:2026-03-10T12:00:00Z=[1]", "api:2026-03-10T15:00:00Z=[2]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"503 busy", "200 [1,"})
    void repeatsARequestAfterATemporaryFailure(String failure) throws Exception {
        api.reply("/2026-03-10", failure, "200 [1]");

        fetch(round(daily(), NOON), "2026-03-10", "2026-03-10");

        assertThat(land(1)).containsExactly("api:2026-03-10=[1]");
        assertThat(note()).isEmpty();
    }

    @Test
    void reportsARefusalUntilThatRequestIsAnswered() throws Exception {
        api.reply("/north/2026-03-10", "400 unknown place", "200 []");

        PollApi poll = round(contract(apiAt("/{place}/{from}"), "values: {place: [north, south]}"), NOON);
        assertThat(note()).contains("status 400: unknown place");

        fetch(poll, "2026-03-10", "2026-03-10");
        assertThat(note()).isEmpty();
    }

    @Test
    void saysWhyADayInTheMiddleOfAnOrderIsMissing() throws Exception {
        api.reply("/2026-01-02", "404 no such day");

        assertThat(fetch(round(daily(), NOON), "2026-01-01", "2026-01-03"))
                .isEqualTo(new FetchProgress(3, 2, 1, "status 404: no such day", true));
    }

    @Test
    void givesUpAnOrderAfterTwentyRefusalsInARow() throws Exception {
        api.reply("/2025", "403 too old");

        assertThat(fetch(round(contract(apiAt("/{from:yyyy}"), "every: 1h"), NOON), "2025-01-01", "2025-12-31"))
                .isEqualTo(new FetchProgress(365, 0, 20, "status 403: too old", true));
    }

    @Test
    void refusesAnOrderThatIsTooLong() throws Exception {
        assertThat(fetch(round(daily(), NOON), "1026-01-01", "2026-01-01").problem())
                .contains("ask for fewer days");
        assertThat(api.takeRequests()).containsExactly("/2026-03-10");
    }
}
