package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The OpenAPI description, and a check that an answer is one that it describes. */
record ApiDescription(JsonNode root) {

    static ApiDescription of(Offices offices) throws Exception {
        return new ApiDescription(new YAMLMapper()
                .readTree(offices.ask("GET", "/api/openapi.yaml", "").body()));
    }

    /** By method and pattern, as the server names its routes. */
    Map<String, JsonNode> operations() {
        Map<String, JsonNode> all = new TreeMap<>();
        root.path("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .properties()
                        .forEach(method -> all.put(
                                method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), method.getValue())));
        return all;
    }

    JsonNode operation(HttpResponse<String> answer) {
        String asked = answer.request().method() + " " + answer.uri().getRawPath();
        return operations().entrySet().stream()
                .filter(route -> asked.matches(route.getKey().replaceAll("\\{\\w+}", "[^/]+")))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    void check(HttpResponse<String> answer) throws IOException {
        String type = answer.headers().firstValue("Content-Type").orElseThrow().replaceFirst(";.*", "");
        JsonNode content = resolved(operation(answer).at("/responses/" + answer.statusCode()))
                .path("content");
        assertThat(content.fieldNames()).toIterable().as(answer.toString()).contains(type);
        if (content.path(type).has("schema")) {
            ObjectNode schema = resolved(content.path(type).path("schema")).deepCopy();
            assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                            .getSchema(schema.put("additionalProperties", false))
                            .validate(Json.mapper().readTree(answer.body())))
                    .isEmpty();
        }
    }

    private JsonNode resolved(JsonNode node) {
        return node.has("$ref") ? root.at(node.path("$ref").asText().substring(1)) : node;
    }
}
