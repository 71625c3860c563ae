package io.landfall.contract.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.layout.Layout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ApplyContractsTest {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-03-01T10:00:00Z"), ZoneOffset.UTC);
    private static final String COLUMNS = "{name: day, logicalType: date, required: true},"
            + " {name: level, logicalType: number, logicalTypeOptions: {maximum: 9}}";

    private final Map<String, byte[]> files = new TreeMap<>();
    private final ContractFiles inMemory = new ContractFiles() {
        @Override
        public boolean writeNew(String path, byte[] content) {
            return files.putIfAbsent(path, content) == null;
        }

        @Override
        public List<String> names(String folder) {
            return files.keySet().stream()
                    .filter(path -> path.startsWith(folder + "/"))
                    .map(path -> path.substring(folder.length() + 1))
                    .toList();
        }

        @Override
        public Optional<byte[]> read(String path) {
            return Optional.ofNullable(files.get(path));
        }
    };
    private final ApplyContracts contracts = new ApplyContracts(inMemory, CLOCK);
    private final ContractStore store = new ContractStore(inMemory);

    private static Document contract(String dataset, String version, String columns) {
        String yaml = "apiVersion: v3.1.0\nkind: DataContract\nid: " + dataset + "\nversion: " + version
                + "\nstatus: active\nschema:\n  - name: rows\n    properties: [" + columns + "]\n";
        return new Document(dataset + ".odcs.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }

    private String version(String dataset) throws IOException {
        ContractSet set = store.current().orElseThrow();
        return store.contract(dataset, set.contracts().getOrDefault(dataset, ""))
                .version();
    }

    @Test
    void putsContractsIntoForceAndKeepsTheirHistory() throws IOException {
        contracts.apply(List.of(contract("rivers", "1.0.0", COLUMNS)), "anna");
        contracts.apply(List.of(contract("lakes", "1.0.0", COLUMNS)), "boris");

        ContractSet now = store.current().orElseThrow();
        assertThat(now.contracts()).containsOnlyKeys("lakes", "rivers");
        assertThat(now.by()).isEqualTo("boris");
        assertThat(now.at()).isEqualTo(CLOCK.instant());
        assertThat(now.changes()).containsExactly("lakes 1.0.0: new, with 2 columns");
        assertThat(store.history()).extracting(ContractSet::number).containsExactly(2, 1);
        assertThat(store.newerThan(1)).contains(now);
        assertThat(store.newerThan(2)).isEmpty();
    }

    @Test
    void changesNothingWhenNothingDiffers() throws IOException {
        contracts.apply(List.of(contract("rivers", "1.0.0", COLUMNS)), "anna");
        assertThat(contracts.apply(List.of(contract("rivers", "1.0.0", COLUMNS)), "anna"))
                .isEmpty();
    }

    @Test
    void refusesAllWhenOneIsWrong() {
        assertThatThrownBy(() -> contracts.apply(
                        List.of(
                                contract("rivers", "1.0.0", COLUMNS),
                                contract("lakes", "1.0.0", "{name: day, logicalType: dat}")),
                        "anna"))
                .isInstanceOf(InvalidContractException.class)
                .hasMessageContaining("lakes.odcs.yaml");
        assertThat(files).isEmpty();
    }

    @Test
    void asksForANewMajorVersionOnceRowsAreStored() throws IOException {
        contracts.apply(List.of(contract("rivers", "1.0.0", COLUMNS)), "anna");
        Document stricter = contract("rivers", "1.1.0", COLUMNS.replace("maximum: 9", "maximum: 8"));
        files.put(Layout.ledger("rivers") + "/0123456789abcdef-g1.jsonl", new byte[0]);

        assertThatThrownBy(() -> contracts.apply(List.of(stricter), "anna"))
                .isInstanceOf(InvalidContractException.class)
                .hasMessageContaining("level has another maximum, 8")
                .hasMessageContaining("set version: 2.0.0");
        assertThat(version("rivers")).isEqualTo("1.0.0");

        contracts.apply(List.of(contract("rivers", "1.1.0", COLUMNS.replace("maximum: 9", "maximum: 10"))), "anna");
        assertThat(version("rivers")).isEqualTo("1.1.0");
        contracts.apply(List.of(contract("rivers", "2.0.0", "{name: day, logicalType: date}")), "anna");
        assertThat(version("rivers")).isEqualTo("2.0.0");
        assertThat(store.current().orElseThrow().changes())
                .containsExactly("rivers 2.0.0: level is gone, day may be empty");
    }

    @Test
    void letsABeginnerChangeAContractUnderWhichNothingIsStored() throws IOException {
        contracts.apply(List.of(contract("rivers", "1.0.0", COLUMNS)), "anna");
        contracts.apply(List.of(contract("rivers", "1.0.0", "{name: day, logicalType: string}")), "anna");
        assertThat(store.current().orElseThrow().number()).isEqualTo(2);
    }

    @Test
    void undoesOneChangeAfterTheOther() throws IOException {
        for (String version : List.of("1.0.0", "1.0.1", "1.0.2")) {
            contracts.apply(List.of(contract("rivers", version, COLUMNS)), "anna");
        }
        contracts.undo("boris");
        assertThat(version("rivers")).isEqualTo("1.0.1");
        contracts.undo("boris");
        assertThat(version("rivers")).isEqualTo("1.0.0");
        assertThat(contracts.undo("boris")).isEmpty();

        contracts.apply(List.of(contract("rivers", "1.0.3", COLUMNS)), "anna");
        contracts.undo("boris");
        assertThat(version("rivers")).isEqualTo("1.0.0");
        assertThat(store.history()).extracting(ContractSet::number).containsExactly(7, 6, 5, 4, 3, 2, 1);
    }

    @Test
    void removesADataset() throws IOException {
        contracts.apply(List.of(contract("rivers", "1.0.0", COLUMNS), contract("lakes", "1.0.0", COLUMNS)), "anna");
        contracts.remove("lakes", "anna");
        assertThat(store.current().orElseThrow().contracts()).containsOnlyKeys("rivers");
        assertThat(contracts.remove("lakes", "anna")).isEmpty();
    }

    /** Two people apply at the same moment: the slower one starts again from what the faster one wrote. */
    @Test
    void keepsTheChangesOfBothWhenTwoApplyAtOnce() throws IOException {
        contracts.apply(List.of(contract("rivers", "1.0.0", COLUMNS)), "anna");
        List<Boolean> interrupted = new ArrayList<>();
        ContractFiles slow = new ContractFiles() {
            @Override
            public boolean writeNew(String path, byte[] content) throws IOException {
                if (path.equals(Layout.contractSet(2)) && interrupted.isEmpty()) {
                    interrupted.add(true);
                    contracts.apply(List.of(contract("lakes", "1.0.0", COLUMNS)), "anna");
                }
                return inMemory.writeNew(path, content);
            }

            @Override
            public List<String> names(String folder) throws IOException {
                return inMemory.names(folder);
            }

            @Override
            public Optional<byte[]> read(String path) throws IOException {
                return inMemory.read(path);
            }
        };
        new ApplyContracts(slow, CLOCK).apply(List.of(contract("seas", "1.0.0", COLUMNS)), "boris");
        assertThat(store.current().orElseThrow().contracts()).containsOnlyKeys("lakes", "rivers", "seas");
    }

    @Test
    void givesOtherRulesUnderTheSameVersionAnotherName() throws IOException {
        Document first = withSql("", "level * 2 AS twice");
        contracts.apply(List.of(first), "admin");
        ContractSet second = contracts
                .apply(List.of(withSql("", "level * 3 AS thrice")), "admin")
                .orElseThrow();
        String name = "1.0.0+" + second.contracts().getOrDefault("rivers", "").substring(0, 7);
        assertThat(second.changes()).containsExactly("rivers " + name + ": its SQL is another one");
        assertThat(version("rivers")).isEqualTo(name);

        contracts.apply(List.of(withSql("# only a comment\n", "level * 3 AS thrice")), "admin");
        assertThat(version("rivers")).isEqualTo(name);
        contracts.apply(List.of(first), "admin");
        assertThat(version("rivers")).isEqualTo("1.0.0");
    }

    @Test
    void asksForANewMajorVersionIfValuesComeFromSheetsOrCrossTables() throws IOException {
        String columns = COLUMNS
                + ", {name: place, logicalType: string, customProperties: [{property: landfall.fromName, value: '(.*)'}]}";
        Document first = contract("rivers", "1.0.0", columns);
        contracts.apply(List.of(first), "anna");
        files.put(Layout.ledger("rivers") + "/0123456789abcdef-g1.jsonl", new byte[0]);
        String text = new String(first.content(), StandardCharsets.UTF_8);

        for (String changed : List.of(
                text.replace("fromName", "fromSheet"),
                text + "\ncustomProperties: [{property: landfall.reading, value: ask},"
                        + " {property: landfall.unpivot, value: {period: day, value: level}}]")) {
            Document next = new Document(first.name(), changed.getBytes(StandardCharsets.UTF_8));
            assertThatThrownBy(() -> contracts.apply(List.of(next), "anna"))
                    .hasMessageContaining("is read from another field");
        }
    }

    @Test
    void asksForANewMajorVersionIfAnAmountTakesASign() throws IOException {
        String columns = COLUMNS + ", {name: side, logicalType: string}, {name: flow, logicalType: number%s}";
        String sign =
                ", customProperties: [{property: landfall.sign, value: {column: side, negative: [out], positive: [in]}}]";
        files.put(Upgrade.marker(), new byte[0]);
        contracts.apply(List.of(contract("rivers", "1.0.0", columns.formatted(""))), "anna");
        files.put(Layout.ledger("rivers") + "/0123456789abcdef-g1.jsonl", new byte[0]);

        assertThatThrownBy(() -> contracts.apply(List.of(contract("rivers", "1.1.0", columns.formatted(sign))), "anna"))
                .hasMessageContainingAll("flow takes its sign in another way", "reprocess rivers --older-contracts");
    }

    private static Document withSql(String comment, String column) {
        String text = comment + new String(contract("rivers", "1.0.0", COLUMNS).content(), StandardCharsets.UTF_8)
                + "\n--- # sql\nCREATE VIEW result AS SELECT *, " + column + " FROM input;";
        return new Document("rivers.odcs.yaml", text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void raisesTheVersionOfAnEditedContractAndGoesBackForItsDatasetAlone() throws IOException {
        String first = contracts
                .apply(List.of(contract("rivers", "1.0.0", COLUMNS)), "anna")
                .orElseThrow()
                .contracts()
                .getOrDefault("rivers", "");
        files.put(Layout.ledger("rivers") + "/one", new byte[0]);

        contracts.edit("rivers", "web", editor -> editor.root().put("name", "Реки"));
        assertThat(version("rivers")).isEqualTo("1.1.0");
        assertThat(contracts.edit("rivers", "web", editor -> editor.root().put("name", "Реки")))
                .isEmpty();
        contracts.edit("rivers", "web", editor -> editor.column("level").put("required", true));
        assertThat(version("rivers")).isEqualTo("2.0.0");

        contracts.apply(List.of(contract("lakes", "1.0.0", COLUMNS)), "anna");
        assertThat(contracts.revert("rivers", first, "web").orElseThrow().contracts())
                .containsEntry("rivers", first)
                .containsKey("lakes");
        assertThatThrownBy(() -> contracts.revert("lakes", first, "web")).hasMessageContaining("never had");
    }

    @Test
    void losesAnEditOnlyWhenAskedTo() throws IOException {
        List<Document> stale = List.of(contract("rivers", "3.0.0", COLUMNS));
        contracts.apply(List.of(contract("rivers", "1.0.0", COLUMNS)), "anna");
        contracts.edit("rivers", "web", editor -> editor.column("level").put("businessName", "Уровень"));
        contracts.edit("rivers", "web", editor -> editor.column("day").remove("required"));
        contracts.apply(List.of(contract("lakes", "1.0.0", COLUMNS)), "anna");

        assertThatThrownBy(() -> contracts.apply(stale, "anna"))
                .hasMessageContainingAll("level businessName: Уровень", "day required is removed", "--overwrite");
        assertThat(contracts.overwriting().apply(stale, "anna")).isPresent();
        contracts.undo("anna");
        assertThatThrownBy(() -> contracts.apply(stale, "anna")).hasMessageContaining("--overwrite");

        String merged = "{name: level, businessName: Уровень, logicalType: string}, {name: day, logicalType: date}";
        assertThat(contracts.apply(List.of(contract("rivers", "2.0.0", merged)), "anna"))
                .isPresent();
        assertThat(contracts.apply(stale, "anna")).isPresent();
    }

    @Test
    void refusesASeriesUntilAnUpgradeIsFinished() throws IOException {
        Document older = contract("rivers", "1.0.0", COLUMNS);
        List<Document> newer = List.of(new Document(
                older.name(),
                (new String(older.content(), StandardCharsets.UTF_8)
                                + "customProperties: [{property: landfall.series, value: additions}]\n")
                        .getBytes(StandardCharsets.UTF_8)));
        files.put("ledger/rivers/a.jsonl", new byte[0]);
        contracts.apply(List.of(older), "anna");

        assertThatThrownBy(() -> contracts.apply(newer, "anna")).hasMessageContaining("Finish the upgrade");
        assertThatThrownBy(() -> contracts.edit(
                        "rivers", "anna", editor -> editor.setProperty(editor.root(), "landfall.series", "additions")))
                .hasMessageContaining("Finish the upgrade");
        files.put(Upgrade.marker(), new byte[0]);
        assertThat(contracts.apply(newer, "anna").orElseThrow().changes())
                .singleElement()
                .asString()
                .endsWith("its files relate in another way");
    }
}
