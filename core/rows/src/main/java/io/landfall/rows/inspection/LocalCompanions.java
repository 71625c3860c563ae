package io.landfall.rows.inspection;

import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.CompanionNames;
import io.landfall.reading.landed.Inspection;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The companions of a file of this machine, beside it or in its zip.
 *
 * @param parameters by {@code <companion>.<key>}
 * @param missing file names of required companions that are not there
 */
public record LocalCompanions(Map<String, String> parameters, List<String> missing) {
    public LocalCompanions {
        parameters = Map.copyOf(parameters);
        missing = List.copyOf(missing);
    }

    /**
     * Reads them as landing does.
     *
     * @throws io.landfall.format.source.UnreadableFileException if the file or a companion breaks the contract
     */
    public static LocalCompanions of(DatasetContract contract, Path file, Inspection inspection) throws IOException {
        List<Companion> declared = contract.arrival().companions();
        if (declared.isEmpty()) {
            return new LocalCompanions(Map.of(), List.of());
        }
        String stem = CompanionNames.dataStem(String.valueOf(file.getFileName()));
        CompanionParameters found = new CompanionParameters();
        for (Companion companion : declared) {
            contract.arrival().suffixesOf(companion).stream()
                    .map(suffix -> stem + suffix)
                    .filter(name -> Files.isRegularFile(file.resolveSibling(name)))
                    .findFirst()
                    .ifPresent(name ->
                            found.add(companion.name(), name, () -> Files.newInputStream(file.resolveSibling(name))));
        }

        for (Inspection.EntryCompanion inside : inspection.companions()) {
            found.add(inside.companion().name(), inside.entryName(), () -> new ByteArrayInputStream(inside.content()));
        }
        return new LocalCompanions(
                found.read(declared.stream().filter(found::has).toList(), inspection.charset()),
                declared.stream()
                        .filter(each -> each.required() && !found.has(each))
                        .map(each -> stem + each.suffix())
                        .toList());
    }
}
