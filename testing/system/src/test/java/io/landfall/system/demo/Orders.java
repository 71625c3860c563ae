package io.landfall.system.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.system.Eventually;
import io.landfall.system.LocalCluster;
import io.landfall.system.SharedSystem;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.stream.IntStream;

/** A dataset that numbered offices fill, with one row for each invoice. */
final class Orders {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Orders() {}

    /** Puts its contract into force, and waits until the page knows it. */
    static void declare(SharedSystem shared, String dataset, int offices) throws Exception {
        Files.writeString(shared.folder().resolve("datasets/" + dataset + ".odcs.yaml"), """
        apiVersion: v3.1.0
        kind: DataContract
        id: %s
        name: Заказы
        version: 1.0.0
        status: active
        schema:
          - name: rows
            properties:
              - {name: invoice, physicalName: Счёт, logicalType: string, required: true, primaryKey: true}
              - {name: day, physicalName: Дата, logicalType: date, required: true}
              - {name: amount, physicalName: Сумма, logicalType: number, physicalType: 'decimal(18,2)', logicalTypeOptions: {minimum: 0}}
        slaProperties:
          - {property: frequency, value: 1, unit: month}
          - {property: latency, value: 5, unit: d}
          - {property: timeOfAvailability, value: '18:00+03:00'}
        customProperties:
          - {property: landfall.reading, value: ask}
          - {property: landfall.filePattern, value: ['*.csv', '*.xlsx']}
          - {property: landfall.publish, value: {sameKey: last}}
          - {property: landfall.senders, value: %s}
        """.formatted(
                        dataset,
                        IntStream.rangeClosed(1, offices)
                                .mapToObj(n -> "{name: office-" + n + "}")
                                .toList()));
        LocalCluster.Said applied = shared.cluster().command("apply");
        assertThat(applied.exitCode()).as(applied.toString()).isZero();
        URI overview = shared.cluster().system().pageAddress().resolve("/datasets/" + dataset + "/overview");
        Eventually.await("the contract", () -> ask("GET", overview, "").statusCode() == 200);
    }

    static String link(URI page, String dataset, int office) throws IOException, InterruptedException {
        return ask("POST", page.resolve("/datasets/" + dataset + "/link"), "sender=office-" + office)
                .headers()
                .firstValue("Landfall-Link")
                .orElseThrow();
    }

    static HttpResponse<String> ask(String method, URI address, String body) throws IOException, InterruptedException {
        return CLIENT.send(
                HttpRequest.newBuilder(address)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
