package io.landfall.contract.form;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.landfall.contract.event.ReportField;
import io.landfall.contract.internal.disk.FolderTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A report form, as people write it: a folder with {@code form.yaml}, Word or Excel templates, and a query in each {@code .sql}
 * file.
 *
 * @param folder where it is
 * @param file what {@code form.yaml} says
 * @param queries SQL by name
 * @param version a short hash over all files, for people
 */
public record FormFolder(Path folder, FormFile file, Map<String, String> queries, String version) {
    private static final String SQL = ".sql";
    private static final ObjectMapper YAML = YAMLMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))
            .build();

    /** Copies and sorts the map. */
    public FormFolder {
        queries = Collections.unmodifiableMap(new TreeMap<>(queries));
    }

    /**
     * Reads a form.
     *
     * @param forms folder with a folder for each form
     * @throws InvalidFormException if it is not there, or has a mistake
     */
    public static FormFolder read(Path forms, String name) throws IOException {
        Path folder = forms.resolve(name);
        Path file = folder.resolve("form.yaml");
        if (!name.matches("[a-z][a-z0-9-]*") || !Files.isRegularFile(file)) {
            throw new InvalidFormException(
                    "there is no form " + name + "; " + forms + " has " + String.join(", ", names(forms)));
        }
        Map<String, String> queries = new TreeMap<>();
        CRC32C version = new CRC32C();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path one : files.filter(path -> !isTemporary(path)).sorted().toList()) {
                String base = String.valueOf(one.getFileName());
                byte[] bytes = Files.readAllBytes(one);
                version.update(base.getBytes(StandardCharsets.UTF_8));
                version.update(bytes);
                if (base.endsWith(SQL)) {
                    queries.put(
                            base.substring(0, base.length() - SQL.length()), new String(bytes, StandardCharsets.UTF_8));
                }
            }
        }
        return new FormFolder(folder, parse(file), queries, "%08x".formatted(version.getValue()));
    }

    /** Whether a file is one that Word or an editor keeps beside an open one. */
    public static boolean isTemporary(Path file) {
        return String.valueOf(file.getFileName()).matches("[~.].*") || !Files.isRegularFile(file);
    }

    /** Names of the forms in a folder. */
    public static List<String> names(Path forms) throws IOException {
        return FolderTree.children(forms).stream()
                .filter(folder -> Files.isRegularFile(folder.resolve("form.yaml")))
                .map(folder -> String.valueOf(folder.getFileName()))
                .sorted()
                .toList();
    }

    /** The form's name. */
    public String name() {
        return String.valueOf(folder.getFileName());
    }

    /** The template for a language: {@code template.ru.docx}, or {@code template.docx} if there is none. */
    public Path template(String language) {
        Path own = folder.resolve("template." + language + ".docx");
        return Files.isRegularFile(own) ? own : folder.resolve("template.docx");
    }

    /** The Excel template for a language: {@code template.ru.xlsx}, or else {@code template.xlsx}. */
    public Optional<Path> workbook(String language) {
        return Stream.of("template." + language + ".xlsx", "template.xlsx")
                .map(folder::resolve)
                .filter(Files::isRegularFile)
                .findFirst();
    }

    private static FormFile parse(Path file) throws IOException {
        try {
            FormFile form = YAML.readValue(Files.readAllBytes(file), FormFile.class);
            if (form.fields().size() > ReportField.MAX_FIELDS) {
                throw new InvalidFormException(
                        file + ": it has " + form.fields().size() + " fields; keep at most " + ReportField.MAX_FIELDS);
            }
            return form;
        } catch (UnrecognizedPropertyException e) {
            String known = e.getKnownPropertyIds().stream()
                    .map(String::valueOf)
                    .sorted()
                    .collect(Collectors.joining(", "));
            // The parser is already behind the key when it finds that it is unknown.
            List<String> lines = Files.readAllLines(file);
            int line = 1;
            while (line < lines.size() && !lines.get(line - 1).contains(e.getPropertyName() + ":")) {
                line++;
            }
            throw new InvalidFormException(
                    file + ":" + line + ": " + e.getPropertyName() + " is unknown; there are " + known, e);
        } catch (JsonProcessingException e) {
            throw mistake(file, e, e.getOriginalMessage());
        }
    }

    private static InvalidFormException mistake(Path file, JsonProcessingException e, String message) {
        String line = e.getLocation() == null ? "" : ":" + e.getLocation().getLineNr();
        return new InvalidFormException(file + line + ": " + message, e);
    }
}
