package io.landfall.collect.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.collect.CollectorFixture;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** References and ids with replies that a test sets; {@link ApicurioTest} has a real registry. */
class RegistryApiTest extends CollectorFixture {
    private static final String UNIT = "{\"type\":\"enum\",\"name\":\"Unit\",\"symbols\":[\"M\",\"FT\"]}";

    private static String reading(String type) {
        return "{\"type\":\"record\",\"name\":\"Reading\",\"fields\":[{\"name\":\"unit\",\"type\":" + type + "}]}";
    }

    private void reply(String path, String schema) {
        api.reply(
                "/apis/ccompat/v7" + path,
                "200 "
                        + Json.pretty(Map.of(
                                "schema", schema, "references", List.of(Map.of("subject", "a/b c", "version", 2)))));
    }

    private String decoded(String hex) throws IOException {
        SchemaRegistry registry = new SchemaRegistry(
                "http://" + api.host() + "/apis/ccompat/v7",
                client,
                contract("type: kafka, host: landfall", "topic: a"));
        return new String(
                Objects.requireNonNull(registry.json(HexFormat.of().parseHex(hex), Optional.empty())),
                StandardCharsets.UTF_8);
    }

    @Test
    void resolvesAReferenceThatLeadsToItselfOrIsRepeatedInTheSchema() throws IOException {
        reply("/schemas/ids/1", reading("\"Unit\""));
        reply("/schemas/ids/2", reading(UNIT));
        reply("/subjects/a%2Fb%20c/versions/2", UNIT);
        assertThat(List.of(decoded("000000000102"), decoded("000000000202"))).containsOnly("{\"unit\":\"FT\"}");
    }

    @Test
    void keepsAMessageWhoseReferenceIsMissing() throws IOException {
        api.reply("/apis/registry/v2/ids/globalIds/1", "200 " + reading("\"Unit\""));
        api.reply("/apis/registry/v2/ids/globalIds/1/references", "200 [{\"artifactId\": \"u\", \"version\": \"1\"}]");
        api.reply("/apis/registry/v2/groups/default/artifacts/u/versions/1", "404 {}");
        assertThat(decoded("00000000000000000102")).contains("a reference of schema 1; base64:AAAAAAAAAAABAg==");
    }
}
