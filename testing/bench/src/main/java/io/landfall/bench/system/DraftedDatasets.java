package io.landfall.bench.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.bench.contestant.ContestantOptions;
import io.landfall.bench.data.BenchCase;
import io.landfall.bench.data.CaseData;
import io.landfall.bench.data.Generator;
import io.landfall.bench.measure.Stopwatch;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Makes datasets with the contract that {@code ./landfall draft} writes for a case. A case with bad rows adds the checks that all contestants make. */
final class DraftedDatasets {
    private static final String BY = "bench";
    private static final String SERIES = "landfall.series";
    private static final String NULL_WORDS = "landfall.nullWords";
    private static final List<String> CHECKS =
            List.of("logicalType", "physicalType", "logicalTypeOptions", "required", "quality", "primaryKey");

    private final ContestantOptions options;
    private final ApplyContracts contracts;
    private final Map<BenchCase, String> drafts = new EnumMap<>(BenchCase.class);
    private int count;

    DraftedDatasets(ContestantOptions options, ContractFiles hdfs) {
        this.options = options;
        this.contracts = new ApplyContracts(hdfs, Clock.systemUTC());
    }

    /** Puts the contract of a new dataset into force, and returns its id. */
    String create(CaseData data) throws IOException, InterruptedException {
        BenchCase benchCase = data.benchCase();
        String id = benchCase.dataset() + "-" + ++count;
        Path folder = Files.createDirectories(options.folder().resolve("drafts").resolve(id));
        Path file = folder.resolve(id + ContractReader.SUFFIX);
        String draft = drafts.get(benchCase);
        if (draft == null) {
            List<String> command =
                    new ArrayList<>(List.of(options.home().resolve("landfall").toString(), "draft"));
            List<Path> files = benchCase.isDrafted() ? data.files() : List.of(Generator.sample(benchCase, folder));
            files.forEach(each -> command.add(each.toString()));
            command.addAll(List.of("--yes", "--out", file.toString()));
            Stopwatch.ofCommand(command);
            draft = Files.readString(file);
            drafts.put(benchCase, draft);
        }
        Files.write(
                file,
                benchCase.isDrafted() ? benchCase.inForce(draft, id) : withChecks(draft, benchCase.contract(), id));
        Path sql = options.datasets().resolve(benchCase.dataset() + ".sql");
        if (Files.exists(sql)) {
            Files.copy(sql, folder.resolve(id + ".sql"));
        }
        contracts.apply(ContractReader.documents(folder), BY);
        return id;
    }

    /** The job no longer watches its folder, or keeps its history in memory. */
    void delete(String dataset) throws IOException {
        contracts.delete(dataset, Duration.ofDays(1), BY);
    }

    /** A draft with the names, types and rules of the columns of another contract, and with its series if it has one. */
    static byte[] withChecks(String draft, String checks, String id) {
        ContractEditor declared = editor(checks);
        List<Column> columns = declared.contract().columns();
        List<Column> drafted = editor(draft).contract().columns();
        String renamed = draft;
        for (int i = 0; i < columns.size(); i++) {
            renamed = renamed.replaceAll(
                    "\\b" + drafted.get(i).name() + "\\b", columns.get(i).name());
        }
        ContractEditor editor = editor(renamed);
        editor.root().put("id", id);
        for (Column column : columns) {
            ObjectNode source = declared.column(column.name());
            ObjectNode target = editor.column(column.name());
            target.remove(CHECKS).setAll(source.deepCopy().retain(CHECKS));
            editor.setProperty(target, NULL_WORDS, declared.property(source, NULL_WORDS));
        }
        editor.removeProperty(editor.root(), ReadingRules.ODD_VALUES); // all contestants reject such rows
        JsonNode series = declared.property(declared.root(), SERIES);
        if (!series.isMissingNode()) {
            editor.setProperty(editor.root(), SERIES, series);
        }
        return editor.document();
    }

    private static ContractEditor editor(String contract) {
        return new ContractEditor(contract.getBytes(StandardCharsets.UTF_8));
    }
}
