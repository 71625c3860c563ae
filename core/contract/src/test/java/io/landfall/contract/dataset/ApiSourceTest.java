package io.landfall.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ArrivalRules.Duplicates;
import io.landfall.contract.source.ApiRequest;
import io.landfall.contract.source.ApiSource;
import io.landfall.contract.source.ApiSource.Piece;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApiSourceTest {
    private static final Instant NOW = Instant.parse("2026-03-02T10:17:30Z");

    private static String contract(String server) {
        return """
                apiVersion: v3.1.0
                kind: DataContract
                id: weather
                version: 1.0.0
                status: active
                schema:
                  - name: hours
                    properties:
                      - {name: time, logicalType: string}
                servers:
                """ + server.indent(2);
    }

    private static ApiSource source(String server) {
        return (ApiSource)
                TestContracts.read(contract(server)).arrival().source().orElseThrow();
    }

    private static final String MONTHLY = """
            - server: archive
              type: api
              location: https://api.example.com/v1?lat={place.lat}&start={from}&end={to}&next={next:yyyyMMdd}&f={field}
              customProperties:
                - {property: landfall.every, value: 6h}
                - {property: landfall.period, value: month}
                - {property: landfall.delay, value: 5d}
                - property: landfall.headers
                  value: {X-Api-Key: 'Key {secret.weather}'}
                - property: landfall.values
                  value:
                    place:
                      - {name: New York, lat: 40.71}
                      - {name: Сочи, lat: 43.6}
                    field: [a&b]
            """;

    @Test
    void makesARequestForEachCombinationAndPeriod() {
        ApiSource source = source(MONTHLY);
        assertThat(source.every()).isEqualTo(Duration.ofHours(6));
        List<Piece> pieces = source.pieces(LocalDate.parse("2026-01-20"), LocalDate.parse("2026-12-31"), NOW);
        assertThat(pieces)
                .containsExactly(
                        new Piece("2026-01", LocalDate.parse("2026-01-01"), LocalDate.parse("2026-01-31"), true),
                        new Piece("2026-02", LocalDate.parse("2026-02-01"), LocalDate.parse("2026-02-25"), false));
        List<ApiRequest> requests = source.requests(pieces.get(1));
        assertThat(requests)
                .extracting(ApiRequest::name)
                .containsExactly("api:New York/a&b/2026-02", "api:Сочи/a&b/2026-02");
        assertThat(requests.get(0).address())
                .isEqualTo(
                        "https://api.example.com/v1?lat=40.71&start=2026-02-01&end=2026-02-25&next=20260226&f=a%26b");
        assertThat(requests.get(0).headers()).containsEntry("X-Api-Key", "Key {secret.weather}");
        assertThat(source.requestsOfPiece()).isEqualTo(2);
    }

    @Test
    void asksForWhatThereIsNowIfTheAddressHasNoDays() {
        ApiSource source = source("""
                - server: users
                  type: api
                  location: https://api.example.com/users?page={page}
                  customProperties:
                    - {property: landfall.every, value: 15m}
                    - {property: landfall.values, value: {page: {from: 1, to: 3}}}
                """);
        Piece piece = source.pieces(LocalDate.EPOCH, LocalDate.EPOCH, NOW).get(0);
        assertThat(source.requests(piece))
                .extracting(ApiRequest::name)
                .containsExactly(
                        "api:1/2026-03-02T10:15:00Z", "api:2/2026-03-02T10:15:00Z", "api:3/2026-03-02T10:15:00Z");
        assertThat(piece.complete()).isTrue();
    }

    @Test
    void storesAnswersThatAreTheSame() {
        assertThat(TestContracts.read(contract(MONTHLY)).arrival().duplicates()).isEqualTo(Duplicates.STORE);
    }

    @Test
    void explainsMistakes() {
        assertThat(TestContracts.problems(contract("""
                        - server: archive
                          type: api
                          location: https://api.example.com/v1?lat={plase.lat}&start={from:QQ}&x={secret.}
                          customProperties:
                            - {property: landfall.evry, value: 6h}
                            - property: landfall.values
                              value:
                                place: [{name: a, lat: 1}, {name: a, lat: 2}]
                                from: [1]
                        """)).toString())
                .contains("'{plase.lat}' has no value; there are from, next, place, place.lat, place.name, to and")
                .contains("did you mean place.lat?")
                .contains("did you mean landfall.every?")
                .contains("'a' is there twice")
                .contains("is the name of something else")
                .contains("is not in the address");
        for (String location : List.of(
                "file:///etc/passwd",
                "https://user:password@example.com/",
                "https://{host}/",
                "ftp://example.com/",
                "https://example.com/#x")) {
            assertThat(TestContracts.problems(contract("""
                            - server: s
                              type: api
                              location: '%s'
                            """.formatted(location))).toString())
                    .as(location)
                    .contains("must be an address");
        }
    }
}
