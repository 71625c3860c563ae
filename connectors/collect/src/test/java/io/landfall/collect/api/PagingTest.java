package io.landfall.collect.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.collect.CollectorFixture;
import io.landfall.collect.handover.Obstacle;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.Layout;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PagingTest extends CollectorFixture {
    private static final String ROWS = "json-array}, {property: landfall.rows, value: 'data.items[*]'";
    private static final String CURSOR =
            "pages: {follow: cursor, field: meta.next, parameter: after, more: more, max: 3}";
    private static final String LINK = "pages: {follow: link}";

    private int rounds;

    /** Asks once, and returns the content of an input that waits for the job; empty if there is none. */
    private String round(String format, String path, String property) throws Exception {
        String document =
                new String(document(apiAt(path), property), StandardCharsets.UTF_8).replace("json-array", format);
        DatasetContract contract =
                ContractReader.read(dataset + ContractReader.SUFFIX, document.getBytes(StandardCharsets.UTF_8));
        Clock clock = Clock.offset(at("2026-03-10T12:00"), Duration.ofHours(rounds++));
        new PollApi(contract, Instant.MAX, client, hdfs, job, new Obstacle(hdfs, dataset, clock), clock).step();
        List<String> inputs = names(Layout.collected(dataset));
        return inputs.isEmpty() ? "" : hdfs.read(Layout.collected(dataset) + "/" + inputs.get(0));
    }

    private static String page(String rows, String next) {
        return "200 {\"meta\":{\"items\":[0],\"next\":" + next + "},\"data\":{\"items\":[" + rows + "]}}";
    }

    @Test
    void followsLinksWithTheSecretOfTheContractAndRepeatsOnlyTheFailedPage() throws Exception {
        api.reply("/v1/a?key=12ab34", "200 [1.10]");
        api.link("/v1/a?key=12ab34", "</z>; title=\"x, </y>; rel=next\"; rel=last, <?ids=1,2&f={x}>; REL=\"up Next\"");
        api.reply("/v1/a?ids=1,2&f=%7Bx%7D&key=12ab34", "503 busy", "200 [ ]");
        api.link("/v1/a?ids=1,2&f=%7Bx%7D&key=12ab34", "<http://" + api.host() + "/b?key=12ab34>;rel=next");
        api.reply("/b?key=12ab34", "200 \uFEFF[\"й\", {\"a\": []}]");

        assertThat(round("json-array", "/v1/a?key={secret.key}", LINK)).isEqualTo("[1.10,\"й\", {\"a\": []}]");
        assertThat(api.takeRequests()).hasSize(4);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void followsCursorsToEachKindOfEnd() throws Exception {
        api.reply("/a?after=0&n=2", page("1,2", "\"a+b/=\""));
        api.reply("/a?n=2&after=a%2Bb%2F%3D", page("3", "9007199254740993"));
        for (String last : List.of(
                page("", "null"),
                page("", "\"\""),
                page("", "9007199254740993"),
                "200 {\"data\":{\"items\":null}}",
                page("", "5").replace("{\"meta", "{\"more\":false,\"meta"))) {
            api.reply("/a?n=2&after=9007199254740993", last);
            assertThat("200 " + round(ROWS, "/a?after=0&n=2", CURSOR)).as(last).isEqualTo(page("1,2,3", "\"a+b/=\""));
        }
        assertThat(warnings()).isEmpty();
    }

    @Test
    void storesNothingOfAnAnswerThatIsIncomplete() throws Exception {
        api.reply("/a", page("1", "2"));
        api.reply("/a?after=2", page("2", "3"));
        Map<String, String> problems = Map.of(
                page("3", "2"),
                "page 3 leads to a page that was read before",
                page("3", "4"),
                "more than 3 pages",
                "200 {\"error\": 1}",
                "no array of rows",
                "410 too old",
                "status 410: too old");
        for (Map.Entry<String, String> problem : problems.entrySet()) {
            api.reply("/a?after=3", problem.getKey());
            assertThat(round(ROWS, "/a", CURSOR)).isEmpty();
            assertThat(note()).contains(problem.getValue());
        }
    }

    @Test
    void followsAnAddressInTheAnswerOnlyOnItsOwnHost() throws Exception {
        String pages = "pages: {follow: address, field: meta.next}";
        api.reply("/a", page("1", "\"b\""));
        api.reply(
                "/b",
                page("2", "null"),
                page("2", "\"http://" + api.host().replace("127.0.0.1", "localhost") + "/c\""));
        assertThat(round(ROWS, "/a", pages)).contains("[1,2]");
        assertThat(round(ROWS, "/a", pages)).isEmpty();
        assertThat(note()).contains("is not followed");
        assertThat(api.takeRequests()).doesNotContain("/c");
    }

    @Test
    void joinsLinesWithOneHeader() throws Exception {
        api.link("/a", "</b>; rel=next");
        api.reply("/a", "200 level\r\n1", "200 level\n1\n", "200 {}\n");
        api.reply("/b", "200 level\r\n2\r\n", "200 depth\n2\n", "200 {}");
        assertThat(round("csv", "/a", LINK)).isEqualTo("level\r\n1\n2\r\n");
        assertThat(round("csv", "/a", LINK)).isEmpty();
        assertThat(note()).contains("header of the first page");
        assertThat(round("json-lines", "/a", LINK)).isEqualTo("{}\n{}");
    }

    @Test
    void warnsOfPagesThatTheContractDoesNotReach() throws Exception {
        api.link("/1", "</2>; rel=next");
        round("json-array", "/{page}", "values: {page: {from: 1, to: 2}}");
        assertThat(warnings()).isEmpty();
        round("json-array", "/1", "every: 1h");
        assertThat(warnings()).singleElement().asString().contains("further pages", "landfall.pages");
        round("json-array", "/1", "pages: {follow: none}");
        assertThat(warnings()).isEmpty();
        api.reply("/a", page("1", "2"));
        round(ROWS, "/a", CURSOR.replace("meta.next", "meta.nxet"));
        assertThat(warnings()).hasSize(1);
    }

    @Test
    void refusesPagesThatItCannotFollow() {
        assertThatThrownBy(() -> round(ROWS, "/", "pages: {follow: cursor, field: a}"))
                .hasMessageContainingAll("parameter", "is needed");
        assertThatThrownBy(() -> round(ROWS, "/", "pages: {follow: link, field: a}"))
                .hasMessageContaining("has no effect");
        assertThatThrownBy(() -> round(ROWS, "/", "pages: {follow: scroll}")).hasMessageContaining("cursor");
        assertThatThrownBy(() -> round("xlsx", "/", LINK)).hasMessageContaining("needs landfall.format");
    }
}
