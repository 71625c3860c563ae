package io.landfall.rows.inspection;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.JsonTokenId;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.Companion.Parameter;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.NameSpellings;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextCharset;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;

/** Reads a YAML companion and holds it to the contract's conditions. */
public final class ParameterFile {
    /** A longer one is no list of parameters. */
    public static final int MAX_BYTES = 1 << 20;

    /** Manifest and ledger keep every value under its whole key: what is longer would make them unreadable. */
    private static final int MAX_KEY = 1_000;

    private static final int MAX_VALUES = 10_000;
    private static final int MAX_DEPTH = 50;
    private static final YAMLMapper YAML = mapper();

    private ParameterFile() {}

    private static YAMLMapper mapper() {
        LoaderOptions limits = new LoaderOptions();
        limits.setMaxAliasesForCollections(20);
        limits.setNestingDepthLimit(MAX_DEPTH);
        limits.setCodePointLimit(MAX_BYTES);
        return new YAMLMapper(YAMLFactory.builder()
                .loaderOptions(limits)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build())
                .build());
    }

    /**
     * The values of a companion.
     *
     * @param fileName what messages call it
     * @param charsetOfFile that of the file which it accompanies
     * @return texts by {@code <companion>.<key>}, of all scalars in it
     * @throws UnreadableFileException with everything that is wrong, reason {@code companion}
     */
    public static Map<String, String> read(Companion companion, String fileName, byte[] content, String charsetOfFile)
            throws UnreadableFileException {
        Map<String, String> values = new TreeMap<>();
        collect(fileName, companion.name(), tree(fileName, content, charsetOfFile), values);
        respell(values, companion);
        List<Message> problems = new ArrayList<>();
        for (Parameter parameter : companion.parameters()) {
            Optional<String> value = Optional.ofNullable(values.get(companion.name() + "." + parameter.key()));
            problem(parameter, value).ifPresent(problems::add);
        }
        if (!problems.isEmpty()) {
            throw new UnreadableFileException(
                    "companion",
                    Message.of("companion.invalid").with("file", fileName).with("problems", problems));
        }
        return values;
    }

    /** A key with е for ё, or the reverse, gets its declared spelling, so that all files have the value under one name. */
    private static void respell(Map<String, String> values, Companion companion) {
        List<String> declared = companion.parameters().stream()
                .map(parameter -> companion.name() + "." + parameter.key())
                .toList();
        Map<String, String> undeclared = new HashMap<>();
        values.keySet().stream()
                .filter(key -> !declared.contains(key))
                .forEach(key -> undeclared.put(withoutYo(key), key));
        for (String key : declared) {
            if (!values.containsKey(key)) {
                Optional.ofNullable(undeclared.remove(withoutYo(key)))
                        .map(values::remove)
                        .ifPresent(value -> values.put(key, value));
            }
        }
    }

    private static String withoutYo(String key) {
        return NameSpellings.composed(key).replace('ё', 'е').replace('Ё', 'Е');
    }

    private static JsonNode tree(String fileName, byte[] content, String charsetOfFile) throws UnreadableFileException {
        if (content.length > MAX_BYTES) {
            throw new UnreadableFileException(
                    "companion",
                    Message.of("companion.too-long").with("file", fileName).with("megabytes", MAX_BYTES >> 20));
        }
        try {
            return parsed(decoded(fileName, content, charsetOfFile));
        } catch (JsonProcessingException e) {
            Message place = e.getLocation() == null
                    ? Message.NONE
                    : Message.of("companion.place")
                            .with("line", e.getLocation().getLineNr())
                            .with("column", e.getLocation().getColumnNr());
            throw new UnreadableFileException(
                    "companion",
                    Message.of("companion.syntax")
                            .with("file", fileName)
                            .with("place", place)
                            .with(
                                    "error",
                                    e.getOriginalMessage().lines().findFirst().orElse("")));
        }
    }

    private static String decoded(String fileName, byte[] content, String charsetOfFile)
            throws UnreadableFileException {
        try {
            return TextCharset.decodeBeside(charsetOfFile, content);
        } catch (IOException e) {
            throw new UnreadableFileException(
                    "companion", Message.of("companion.charset").with("file", fileName));
        }
    }

    private static JsonNode parsed(String text) throws JsonProcessingException {
        try (JsonParser yaml = new AsWritten(YAML.createParser(text))) {
            return Optional.<JsonNode>ofNullable(YAML.readTree(yaml)).orElse(MissingNode.getInstance());
        } catch (JsonProcessingException e) {
            throw e;
        } catch (IOException e) {
            throw JsonMappingException.fromUnexpectedIOE(e);
        }
    }

    private static void collect(String fileName, String path, JsonNode node, Map<String, String> values)
            throws UnreadableFileException {
        if (path.length() > MAX_KEY) {
            throw new UnreadableFileException(
                    "companion",
                    Message.of("companion.long-key")
                            .with("file", fileName)
                            .with("max", MAX_KEY)
                            .with("key", path.substring(0, 80)));
        }
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> each : node.properties()) {
                collect(fileName, path + "." + each.getKey(), each.getValue(), values);
            }
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                collect(fileName, path + "." + i, node.get(i), values);
            }
        } else if (node.isValueNode() && !node.isNull()) {
            values.put(path, node.asText());
        }
        if (values.size() > MAX_VALUES) {
            throw new UnreadableFileException(
                    "companion",
                    Message.of("companion.many-values").with("file", fileName).with("max", MAX_VALUES));
        }
    }

    private static Optional<Message> problem(Parameter parameter, Optional<String> value) {
        String key = parameter.key();
        if (value.isEmpty()) {
            return parameter.required()
                    ? Optional.of(Message.of("companion.required").with("key", key))
                    : Optional.empty();
        }
        String text = value.get();
        String shown = text.length() <= 80 ? text : text.substring(0, 80) + "…";
        boolean numeric = parameter.minimum().isPresent() || parameter.maximum().isPresent();
        if (numeric && !Companion.NUMBER.matcher(text).matches()) {
            return Optional.of(Message.of("companion.number").with("key", key).with("value", shown));
        }
        if (parameter
                .minimum()
                .filter(least -> new BigDecimal(text).compareTo(least) < 0)
                .isPresent()) {
            return Optional.of(Message.of("companion.minimum")
                    .with("key", key)
                    .with("value", shown)
                    .with(
                            "minimum",
                            parameter.minimum().map(BigDecimal::toPlainString).orElse("")));
        }
        if (parameter
                .maximum()
                .filter(most -> new BigDecimal(text).compareTo(most) > 0)
                .isPresent()) {
            return Optional.of(Message.of("companion.maximum")
                    .with("key", key)
                    .with("value", shown)
                    .with(
                            "maximum",
                            parameter.maximum().map(BigDecimal::toPlainString).orElse("")));
        }
        if (parameter
                .pattern()
                .filter(wanted -> !com.google.re2j.Pattern.matches(wanted, text))
                .isPresent()) {
            return Optional.of(Message.of("companion.pattern")
                    .with("key", key)
                    .with("value", shown)
                    .with("pattern", parameter.pattern().orElse("")));
        }
        if (!parameter.allowed().isEmpty() && !parameter.allowed().contains(text)) {
            return Optional.of(Message.of("companion.enum")
                    .with("key", key)
                    .with("value", shown)
                    .with("allowed", parameter.allowed()));
        }
        return Optional.empty();
    }

    /** Gives every value as the text that stands in the file: YAML would make 10 of the serial number 0012. */
    private static final class AsWritten extends JsonParserDelegate {
        AsWritten(JsonParser yaml) {
            super(yaml);
        }

        private static @Nullable JsonToken asText(@Nullable JsonToken token) {
            return token == null || !token.isScalarValue() || token == JsonToken.VALUE_NULL
                    ? token
                    : JsonToken.VALUE_STRING;
        }

        @Override
        public @Nullable JsonToken nextToken() throws IOException {
            return asText(super.nextToken());
        }

        @Override
        public @Nullable JsonToken currentToken() {
            return asText(super.currentToken());
        }

        @Override
        public int currentTokenId() {
            JsonToken token = currentToken();
            return token == null ? JsonTokenId.ID_NO_TOKEN : token.id();
        }
    }
}
