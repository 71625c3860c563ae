package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.layout.Layout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads contracts in the Open Data Contract Standard up to v3.2.0, and rejects what Landfall doesn't support. Every key is
 * supported, accepted as a description, or reported; none is ignored silently. All problems of all documents are
 * reported together.
 */
public final class ContractReader {
    /** End of the file names of contracts. */
    public static final String SUFFIX = ".odcs.yaml";

    /** End of the file names of SQL beside contracts. */
    public static final String SQL_SUFFIX = ".sql";

    /** End of the file names of tables beside contracts, behind the name of the table. */
    private static final String TABLE_SUFFIX = ".csv";

    /** A contract is one document with what lies beside it. Such a line begins its SQL, or a table. */
    private static final Pattern SECTION = Pattern.compile("\n--- # (sql|table [a-z][a-z0-9_]*)\n");

    private static final String SQL = "sql";
    private static final String TABLE = "table ";

    private ContractReader() {}

    /**
     * Reads one contract.
     *
     * @param fileName the document's name in messages
     * @throws InvalidContractException with every problem, in the order of the file
     */
    public static DatasetContract read(String fileName, byte[] document) {
        String name = MessageExcerpt.of(fileName);
        Matcher section = SECTION.matcher(new String(document, StandardCharsets.ISO_8859_1));
        Optional<String> sql = Optional.empty();
        Map<String, String> tables = new TreeMap<>();
        int end = section.find() ? section.start() : document.length;
        byte[] yaml = Arrays.copyOf(document, end);
        while (end < document.length) {
            String kind = section.group(1);
            int start = section.end();
            end = section.find() ? section.start() : document.length;
            byte[] content = Arrays.copyOfRange(document, start, end);
            if (kind.equals(SQL)) {
                sql = Optional.of(ContractYaml.decode(name.replace(SUFFIX, SQL_SUFFIX), content));
            } else {
                String table = kind.substring(TABLE.length());
                tables.put(table, ContractYaml.decode(name.replace(SUFFIX, "." + table + TABLE_SUFFIX), content));
            }
        }
        return ContractParser.read(ContractYaml.read(name, yaml), document, sql, tables);
    }

    /**
     * The YAML of a contract as a tree. Only its syntax is checked.
     *
     * @throws InvalidContractException if that is wrong
     */
    public static JsonNode tree(String yaml) {
        return ContractYaml.read("contract", yaml.getBytes(StandardCharsets.UTF_8))
                .at(JsonPointer.empty());
    }

    /**
     * A contract as it was written.
     *
     * @param name its file name, for messages
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Document(String name, byte[] content) {}

    /**
     * Reads every {@code *.odcs.yaml} in a folder, in the order of the names.
     *
     * @throws InvalidContractException with every problem of every file; also if the folder is missing, or if two
     *     contracts have the same id
     */
    public static List<DatasetContract> readFolder(Path folder) {
        return readAll(documents(folder));
    }

    /**
     * The contracts in a folder as they are written, in the order of their names.
     *
     * @throws InvalidContractException if the folder is missing, or a contract can't be read
     */
    public static List<Document> documents(Path folder) {
        List<Document> documents = new ArrayList<>();
        List<ContractProblem> problems = new ArrayList<>();
        for (Path file : contractFiles(folder)) {
            String name = String.valueOf(file.getFileName());
            try {
                documents.add(new Document(name, complete(file)));
            } catch (IOException e) {
                problems.add(new ContractProblem(name, 0, 0, "document", "can't be read: " + e.getMessage()));
            }
        }
        refuse(problems);
        return documents;
    }

    /**
     * Reads contracts that belong together.
     *
     * @throws InvalidContractException with every problem of each of them; also if two have the same id
     */
    public static List<DatasetContract> readAll(List<Document> documents) {
        List<DatasetContract> contracts = new ArrayList<>();
        List<ContractProblem> problems = new ArrayList<>();
        Map<String, String> owners = new HashMap<>(Map.of(Layout.PROBE, "Landfall itself"));
        for (Document document : documents) {
            try {
                DatasetContract contract = read(document.name(), document.content());
                String owner = owners.putIfAbsent(contract.dataset(), document.name());
                if (owner != null) {
                    problems.add(new ContractProblem(
                            document.name(),
                            0,
                            0,
                            "id",
                            contract.dataset() + " is declared by " + owner + " too; choose another id"));
                }
                contracts.add(contract);
            } catch (InvalidContractException e) {
                problems.addAll(e.problems());
            }
        }
        refuse(problems);
        return contracts;
    }

    /** What valid contracts promise and Landfall does not check, such as an SLA for retention. */
    public static List<ContractProblem> unchecked(List<Document> documents) {
        List<ContractProblem> rules = new ArrayList<>();
        for (Document document : documents) {
            Matcher section = SECTION.matcher(new String(document.content(), StandardCharsets.ISO_8859_1));
            byte[] yaml = section.find() ? Arrays.copyOf(document.content(), section.start()) : document.content();
            rules.addAll(UncheckedRules.of(ContractYaml.read(MessageExcerpt.of(document.name()), yaml)));
        }
        return rules;
    }

    private static void refuse(List<ContractProblem> problems) {
        if (!problems.isEmpty()) {
            throw new InvalidContractException(problems);
        }
    }

    private static List<Path> contractFiles(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw noContracts(folder, "there is no such folder; LANDFALL_DATASETS names the folder with the contracts");
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> String.valueOf(file.getFileName()).endsWith(SUFFIX))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw noContracts(folder, "can't be listed: " + e.getMessage());
        }
    }

    private static InvalidContractException noContracts(Path folder, String message) {
        return new InvalidContractException(
                List.of(new ContractProblem(MessageExcerpt.of(folder.toString()), 0, 0, "folder", message)));
    }

    /** A contract as it is written, with the SQL and the tables that lie beside it. */
    public static byte[] complete(Path file) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(firstBytes(file));
        String name = String.valueOf(file.getFileName());
        if (!name.endsWith(SUFFIX)) {
            return all.toByteArray();
        }
        String dataset = name.substring(0, name.length() - SUFFIX.length());
        Path sql = file.resolveSibling(dataset + SQL_SUFFIX);
        if (Files.isRegularFile(sql)) {
            all.write(section(SQL));
            all.write(firstBytes(sql));
        }
        String text = all.toString(StandardCharsets.UTF_8);
        for (Path table : tables(file.toAbsolutePath().resolveSibling("."), dataset, text)) {
            String tableFile = String.valueOf(table.getFileName());
            all.write(section(TABLE + tableFile.substring(dataset.length() + 1, tableFile.indexOf(TABLE_SUFFIX))));
            all.write(firstBytes(table));
        }
        return all.toByteArray();
    }

    private static byte[] section(String kind) {
        return ("\n--- # " + kind + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** The files {@code <dataset>.<table>.csv} whose table is named in a text. Others may be data. */
    private static List<Path> tables(Path folder, String dataset, String text) throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(dataset) + "\\.([a-z][a-z0-9_]*)\\" + TABLE_SUFFIX);
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> {
                        Matcher table = name.matcher(String.valueOf(file.getFileName()));
                        return table.matches()
                                && Pattern.compile("\\b" + table.group(1) + "\\b")
                                        .matcher(text)
                                        .find();
                    })
                    .sorted()
                    .toList();
        }
    }

    private static byte[] firstBytes(Path file) throws IOException {
        try (InputStream stream = Files.newInputStream(file)) {
            return stream.readNBytes(ContractYaml.MOST_BYTES + 1);
        }
    }
}
