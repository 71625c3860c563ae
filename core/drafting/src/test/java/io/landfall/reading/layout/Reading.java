package io.landfall.reading.layout;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.TableLayout;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.sample.ChosenAnswers;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.inspection.InspectContent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * What a contract makes of a file, by the code that {@code try} and the job run.
 *
 * @param rows the stored rows, with {@code |} between their values
 */
public record Reading(List<String> rows, long rejected, List<String> notes, ContractTrial trial) {
    private static final Instant ARRIVAL = Instant.parse("2026-01-02T03:04:05Z");

    /** A contract from columns in YAML, and from properties such as {@code reading: ask}. */
    public static DatasetContract contract(String columns, String... properties) {
        String custom = Stream.of(properties)
                .map(each -> "{property: landfall." + each.replaceFirst(": ", ", value: ") + "}")
                .collect(Collectors.joining(", "));
        return ContractReader.read(
                "any.odcs.yaml",
                utf8(
                        "{apiVersion: v3.1.0, kind: DataContract, id: any, version: 1.0.0, status: active,\nschema: [{name: rows, properties: ["
                                + columns + "]}], customProperties: [" + custom + "]}"));
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static SourceFile file(String name, byte[] content) {
        return new SourceFile(name, new BytesOriginal(content), ARRIVAL, Map.of(), "");
    }

    /** A draft whose questions stay open. */
    public static ContractDraft draft(SourceFile... files) throws IOException {
        return ContractDraft.of(List.of(files), "any", CsvDialect.FIND_CHARSET, new ChosenAnswers(List.of(), Map.of()));
    }

    public static Reading of(DatasetContract contract, String text) throws IOException {
        return of(contract, utf8(text), Map.of());
    }

    static Reading of(DatasetContract contract, WrittenBook book) throws IOException {
        return of(contract, book.xlsx(), Map.of());
    }

    /** Reads in many ranges. */
    public static Reading of(DatasetContract contract, byte[] content, Map<String, String> answers) throws IOException {
        long rangeBytes = content.length / 3L + 1;
        return of(
                contract,
                content,
                rangeBytes,
                new InspectContent(contract, rangeBytes, answers).inspect(new BytesOriginal(content)));
    }

    /** Also requires that the rows balance, and that the layout gives the same ranges after it was stored. */
    public static Reading of(DatasetContract contract, byte[] content, long rangeBytes, Inspection found)
            throws IOException {
        Optional<TableLayout> pinned = found.layout().map(layout -> Json.read(Json.bytes(layout), TableLayout.class));
        ContractTrial trial = ContractTrial.of(contract, file("any", content), found, Long.MAX_VALUE);
        require(pinned, found.layout());
        require(
                new InspectContent(contract, rangeBytes)
                        .again(new BytesOriginal(content), pinned)
                        .ranges(),
                found.ranges());
        require(
                trial.rows(),
                found.ranges().stream().mapToLong(RecordRange::rows).sum());
        return new Reading(
                trial.stored().kept().stream()
                        .map(row -> row.stream().map(value -> value.orElse("")).collect(Collectors.joining("|")))
                        .toList(),
                trial.rejected(),
                Message.inEnglish(trial.notes()),
                trial);
    }

    private static void require(Object actual, Object expected) {
        if (!actual.equals(expected)) {
            throw new AssertionError(actual + " is not " + expected);
        }
    }

    /** The question that a text must raise. */
    public static Question question(DatasetContract contract, String text) throws IOException {
        return question(contract, utf8(text));
    }

    static Question question(DatasetContract contract, byte[] content) throws IOException {
        try {
            throw new AssertionError("no question: " + of(contract, content, Map.of()));
        } catch (UnreadableFileException e) {
            return e.question().orElseThrow(() -> e);
        }
    }

    /** Reads a text after its question got the answer with this index. */
    public static Reading answered(DatasetContract contract, String text, int choice) throws IOException {
        return answered(contract, utf8(text), choice);
    }

    static Reading answered(DatasetContract contract, byte[] content, int choice) throws IOException {
        Question question = question(contract, content);
        return of(
                contract,
                content,
                Map.of(question.id(), question.choices().get(choice).value()));
    }

    /** Reads a text with the recommended answer to each question that it raises, if any. */
    public static Reading recommended(DatasetContract contract, String text) throws IOException {
        return recommended(contract, utf8(text));
    }

    static Reading recommended(DatasetContract contract, byte[] content) throws IOException {
        Map<String, String> answers = new HashMap<>();
        while (true) {
            try {
                return of(contract, content, answers);
            } catch (UnreadableFileException e) {
                Question question = e.question().orElseThrow(() -> e);
                if (answers.put(
                                question.id(),
                                question.recommended().orElseThrow(() -> e).value())
                        != null) {
                    throw e;
                }
            }
        }
    }

    public static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    public Lines lines() {
        return trial.layout().orElseThrow().tables().get(0).lines();
    }
}
