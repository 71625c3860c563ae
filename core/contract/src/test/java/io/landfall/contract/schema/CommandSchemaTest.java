package io.landfall.contract.schema;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.json.Json;
import io.landfall.contract.reference.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandSchemaTest {
    private static final Path FILE =
            Path.of("src/main/resources/io/landfall/contract/schema/event/landfall.command.json");

    @Test
    void thePublishedSchemaHasTheListOfVerbs() throws IOException {
        ObjectNode schema = Json.read(Files.readAllBytes(FILE), ObjectNode.class);
        ArrayNode words = schema.withObject("/properties/verb").putArray("enum");
        Stream.of(Verb.values()).map(Verb::word).sorted().forEach(words::add);
        ArrayNode rules = schema.putArray("allOf");
        ObjectNode described = schema.withObject("/properties/arguments/properties");
        for (Verb verb : Verb.values()) {
            ObjectNode rule = rules.addObject();
            rule.withObject("/if/properties/verb").put("const", verb.word());
            ArrayNode required = rule.withArray("/then/properties/arguments/required");
            ArrayNode names = rule.withArray("/then/properties/arguments/propertyNames/enum");
            verb.required().forEach(argument -> required.add(argument.key()));
            for (Argument<?> argument : verb.arguments()) {
                names.add(argument.key());
                if (!described.has(argument.key())) {
                    described
                            .putObject(argument.key())
                            .put("type", "string")
                            .put("pattern", "^(" + argument.form() + ")$")
                            .put("description", argument.meaning().english());
                }
            }
        }
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(Separators.createDefaultInstance()
                        .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                        .withArrayEmptySeparator(""))
                .withArrayIndenter(new DefaultIndenter());
        GeneratedFile.check(FILE, Json.mapper().writer(printer).writeValueAsString(schema) + "\n");
    }
}
