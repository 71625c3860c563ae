package io.landfall.collect.topic;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.collect.handover.ObstacleException;
import io.landfall.collect.http.ApiAnswer;
import io.landfall.collect.http.ApiAnswer.Content;
import io.landfall.collect.http.ApiAnswer.Later;
import io.landfall.collect.http.ApiAnswer.Refused;
import io.landfall.collect.http.ApiClient;
import io.landfall.collect.topic.SchemaId.Series;
import io.landfall.contract.internal.runtime.UrlText;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.format.avro.UnreadableMessageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fetches a schema with those that it refers to, by Confluent's API or by version 2 of Apicurio's. */
final class RegistryApi {
    private static final Pattern APICURIO =
            Pattern.compile("(.*/apis)/(?:ccompat/v\\d+|registry/v\\d+(?:/ids/(global|content)Ids)?)");
    private static final int MAX_REFERENCES = 200;
    private static final int MAX_CHARACTERS = 8 << 20;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final ApiClient client;
    private final String confluent;
    private final Optional<String> apicurio;
    private final Optional<Series> declared;

    RegistryApi(String address, ApiClient client) {
        this.client = client;
        String base = address.replaceFirst("/+$", "");
        Matcher own = APICURIO.matcher(base);
        boolean isApicurio = own.matches();
        this.confluent = isApicurio && !base.contains("/ccompat/") ? own.group(1) + "/ccompat/v7" : base;
        this.apicurio = isApicurio ? Optional.of(own.group(1) + "/registry/v2") : Optional.empty();
        this.declared = Optional.ofNullable(isApicurio ? own.group(2) : null)
                .map(word -> Series.valueOf(word.toUpperCase(Locale.ROOT)));
    }

    /** The series of the numbers at the start of messages, if the address names one. */
    Optional<Series> declared() {
        return declared;
    }

    /** The texts of a schema and of all that it refers to, each behind those that it needs. */
    List<String> texts(SchemaId id) throws IOException, UnreadableMessageException {
        Search search = new Search(id);
        if (id.series() == Series.CONFLUENT) {
            search.confluent("/schemas/ids/" + id.number());
        } else {
            search.apicurio("/ids/" + id.series().word() + "s/" + id.number());
        }
        return search.texts;
    }

    private final class Search {
        private final SchemaId id;
        private final List<String> texts = new ArrayList<>();
        private final Set<String> seen = new HashSet<>();
        private long characters;

        Search(SchemaId id) {
            this.id = id;
        }

        void confluent(String path) throws IOException, UnreadableMessageException {
            if (seen.add(path)) {
                JsonNode answer = Json.mapper().readTree(get(confluent + path));
                for (JsonNode reference : answer.path("references")) {
                    confluent("/subjects/" + segment(reference.path("subject")) + "/versions/"
                            + segment(reference.path("version")));
                }
                texts.add(answer.path("schema").asText());
            }
        }

        void apicurio(String path) throws IOException, UnreadableMessageException {
            String base = apicurio.orElseThrow(() -> new UnreadableMessageException(
                    "it has an id of Apicurio, but landfall.registry does not end with /apis/ccompat/v7"));
            if (seen.add(path)) {
                String text = get(base + path);
                for (JsonNode reference : Json.mapper().readTree(get(base + path + "/references"))) {
                    String group = reference.hasNonNull("groupId") ? segment(reference.path("groupId")) : "default";
                    apicurio("/groups/" + group + "/artifacts/" + segment(reference.path("artifactId")) + "/versions/"
                            + segment(reference.path("version")));
                }
                texts.add(text);
            }
        }

        private String get(String address) throws IOException, UnreadableMessageException {
            if (seen.size() > MAX_REFERENCES || characters > MAX_CHARACTERS) {
                throw new UnreadableMessageException("its schema refers to too many others");
            }
            ApiAnswer answer = client.getFromRegistry(address);
            if (answer instanceof Content content) {
                characters += content.bytes().length;
                return new String(content.bytes(), StandardCharsets.UTF_8);
            }
            int status = answer instanceof Refused refused ? refused.status() : 0;
            if (status == NOT_FOUND) {
                throw new UnreadableMessageException("the registry has no schema "
                        + (seen.size() == 1 ? "" : "for a reference of schema ") + id.number());
            }
            Message why = answer instanceof Refused refused ? refused.why() : ((Later) answer).why();
            throw new ObstacleException(
                    status == UNAUTHORIZED || status == FORBIDDEN
                            ? Message.of("collect.registry-login")
                                    .with("reason", why)
                                    .with("setting", Setting.TOPIC_LOGINS.variable())
                            : Message.of("collect.no-schema")
                                    .with("id", id.number())
                                    .with("reason", why));
        }
    }

    private static String segment(JsonNode name) {
        return UrlText.encode(name.asText());
    }
}
