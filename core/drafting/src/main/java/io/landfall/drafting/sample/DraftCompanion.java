package io.landfall.drafting.sample;

import io.landfall.contract.dataset.Companion;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.format.container.Container;
import io.landfall.format.csv.TextSource;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.rows.inspection.ParameterFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file that comes with the table, beside it or in its zip: a YAML of parameters, or a PDF of the same name.
 *
 * @param keys the first keys of a YAML
 */
public record DraftCompanion(String name, String suffix, List<String> keys) {
    private static final int MAX_KEYS = 50;
    private static final List<String> YAML = List.of(".yaml", ".yml");
    private static final String PDF = ".pdf";
    private static final Pattern KEY = Pattern.compile("[^.\\p{Cntrl}]{1,64}(\\.[^.\\p{Cntrl}]{1,64}){0,7}");

    static List<DraftCompanion> of(Original file, Container container, String charset) throws IOException {
        Map<String, TextSource.Bytes> found = new HashMap<>();
        for (String suffix : Stream.concat(YAML.stream(), Stream.of(PDF)).toList()) {
            if (file instanceof LocalFile local) {
                local.beside(suffix).ifPresent(path -> found.put(suffix, () -> Files.newInputStream(path)));
            }
            container.entries().stream()
                    .filter(entry -> entry.name().endsWith(suffix))
                    .findFirst()
                    .ifPresent(entry -> found.put(suffix, () -> container.open(entry.number())));
        }
        for (String suffix : YAML) {
            TextSource.Bytes yaml = found.get(suffix);
            if (yaml != null
                    && container.entries().stream()
                            .anyMatch(entry -> !entry.name().endsWith(suffix))) {
                DraftCompanion parameters = new DraftCompanion("parameters", suffix, keys(yaml, charset));
                return found.containsKey(PDF)
                        ? List.of(parameters, new DraftCompanion("document", PDF, List.of()))
                        : List.of(parameters);
            }
        }
        return List.of();
    }

    private static List<String> keys(TextSource.Bytes yaml, String charset) throws IOException {
        try (InputStream in = yaml.open()) {
            return ParameterFile.read(
                            new Companion("", "", false, List.of()),
                            "",
                            in.readNBytes(ParameterFile.MAX_BYTES + 1),
                            charset)
                    .keySet()
                    .stream()
                    .map(key -> key.replaceFirst("^\\.", ""))
                    .filter(KEY.asMatchPredicate())
                    .limit(MAX_KEYS)
                    .toList();
        } catch (UnreadableFileException e) {
            return List.of(); // without parameters a companion may have any content
        }
    }
}
