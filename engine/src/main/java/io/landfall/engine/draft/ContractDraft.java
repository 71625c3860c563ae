package io.landfall.engine.draft;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.store.ProposedContract;
import io.landfall.contract.store.ProposedContract.Question;
import io.landfall.engine.draft.CleanNames.Heading;
import io.landfall.engine.draft.DialectDetector.Detected;
import io.landfall.engine.trial.ContractTrial;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.validation.ColumnVector;
import io.landfall.engine.validation.RejectedRow;
import io.landfall.engine.validation.TypedBatch;
import io.landfall.format.RecordReaders;
import io.landfall.format.container.Container;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.text.TextCharset;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A contract that was drafted from a file, and tried on it.
 *
 * @param yaml the document
 * @param contract the same, as the job reads it
 * @param trial what it makes of the file's rows
 */
public record ContractDraft(String yaml, DatasetContract contract, ContractTrial trial) {
    private static final int SAMPLE_BYTES = 1 << 20;
    private static final int MOST_REJECTS = 20;

    /**
     * Drafts a contract from all rows of a file.
     *
     * @param dataset name of the dataset; empty: taken from the file's name
     * @param charset {@link CsvDialect#FIND_CHARSET}, or the charset of a text
     * @throws io.landfall.format.source.UnreadableFileException if the file can't be read as any supported format
     */
    public static ContractDraft of(SourceFile file, String dataset, String charset, Questions questions)
            throws IOException {
        FileKind kind = FileKind.of(file);
        Detected detected = switch (kind.format()) {
            case CSV -> text(file, charset, questions);
            case XLSX -> sheet(file, kind, questions);
            default -> records(file, kind);
        };
        boolean byPosition = kind.format() == FileFormat.CSV || kind.format() == FileFormat.XLSX;
        List<ColumnProfile> profiles = profiles(file, kind, detected, byPosition);
        Set<String> nullWords = ColumnTypes.nullWords(profiles);
        ColumnTypes types = new ColumnTypes(kind.format(), questions);
        CleanNames names = new CleanNames();
        List<ColumnDraft> columns = new ArrayList<>();
        List<Integer> leftOut = new ArrayList<>();
        boolean header = detected.dialect().header().present();
        for (int i = 0; i < profiles.size(); i++) {
            String name = detected.names().get(i);
            ColumnProfile profile = profiles.get(i);
            if (header && name.isEmpty() && profile.values() == 0) {
                leftOut.add(i + 1);
                continue;
            }
            ColumnTypes.Decision decision = types.decide(profile, nullWords);
            boolean unclear = name.isEmpty() || Collections.frequency(detected.names(), name) > 1;
            boolean missing = profile.missing() + ColumnTypes.missingWords(profile, nullWords) > 0;
            columns.add(new ColumnDraft(
                    questions.name(names.column(shortest(name, detected.names()), i + 1)),
                    name,
                    header && unclear ? i + 1 : 0,
                    Heading.of(name).unit(),
                    decision.type(),
                    !missing && profile.values() > 0,
                    decision.remark(),
                    decision.values()));
        }
        DraftWriter writer = new DraftWriter(kind, detected.dialect(), List.copyOf(nullWords));
        String yaml = writer.write(dataset.isEmpty() ? CleanNames.dataset(kind.stem()) : dataset, columns, leftOut);
        DatasetContract contract = ContractReader.read("the draft", yaml.getBytes(StandardCharsets.UTF_8));
        return new ContractDraft(yaml, contract, ContractTrial.of(contract, file));
    }

    /**
     * The draft as a proposal.
     *
     * @param path of the file below the inbox
     * @param names what columns are called instead of what their headers give
     * @param files what moves into the dataset's folder when it is accepted
     */
    public ProposedContract proposed(
            String path, List<Question> questions, Map<String, String> names, List<String> files) {
        long rows = trial.rows();
        List<RejectedLine> rejects = trial.violations().stream()
                .flatMap(violation -> violation.examples().stream())
                .sorted(Comparator.comparingLong(RejectedRow::line))
                .limit(MOST_REJECTS)
                .map(row -> new RejectedLine(row.line(), row.coded()))
                .toList();
        return new ProposedContract(
                contract.dataset(),
                yaml,
                path,
                rows,
                rows - trial.rejected(),
                trial.sample(),
                rejects,
                questions,
                names,
                files);
    }

    /** The last part of a path in nested records, if no other field ends with it. */
    private static String shortest(String name, List<String> names) {
        String end = name.substring(name.lastIndexOf('.') + 1);
        boolean isClear = !end.isBlank()
                && names.stream()
                                .filter(other -> other.substring(other.lastIndexOf('.') + 1)
                                        .equals(end))
                                .count()
                        == 1;
        return isClear ? end : name;
    }

    private static Detected text(SourceFile file, String charset, Questions questions) throws IOException {
        try (Container container = Container.open(file.original(), ContentLimits.DEFAULT)) {
            int entry = container.entries().get(0).number();
            String found;
            try (InputStream in = container.open(entry)) {
                found = TextCharset.find(charset, in, List.of());
            }
            try (InputStream in = TextCharset.utf8(container.open(entry), found)) {
                byte[] sample = in.readNBytes(SAMPLE_BYTES);
                String text = new String(
                        sample, TextCharset.isUtf16(found) ? StandardCharsets.UTF_8 : Charset.forName(found));
                String clean = text.startsWith("\uFEFF") ? text.substring(1) : text;
                boolean whole = in.read() < 0;
                int end = whole ? clean.length() : clean.lastIndexOf('\n') + 1;
                Detected detected = DialectDetector.detect(clean.substring(0, end), found, questions);
                return whole ? detected.withTotals(clean) : detected;
            }
        }
    }

    private static Detected sheet(SourceFile file, FileKind kind, Questions questions) throws IOException {
        CsvDialect cells = CsvDialect.DEFAULT.around(new HeaderLayout(false, 0, false, List.of()), Optional.empty());
        List<Column> columns = IntStream.range(0, SheetSample.COLUMNS)
                .mapToObj(ContractDraft::textColumn)
                .toList();
        SheetSample sample = new SheetSample();
        try (Container container = Container.open(file.original(), ContentLimits.DEFAULT);
                RecordReader reader = RecordReaders.open(
                        contract(kind, cells, columns),
                        container,
                        container.entries().get(0).number())) {
            reader.read(sample);
        }
        return DialectDetector.detect(sample.rows(), questions);
    }

    /** The names in a file that has no dialect. */
    private static Detected records(SourceFile file, FileKind kind) throws IOException {
        DatasetContract nothing = contract(kind, CsvDialect.DEFAULT, List.of());
        try (Container container = Container.open(file.original(), ContentLimits.DEFAULT);
                RecordReader reader = RecordReaders.open(
                        nothing, container, container.entries().get(0).number())) {
            if (kind.format() == FileFormat.JSON_LINES || kind.format() == FileFormat.JSON_ARRAY) {
                JsonFields fields = new JsonFields();
                reader.read(fields);
                return new Detected(CsvDialect.DEFAULT, fields.names());
            }
            return new Detected(CsvDialect.DEFAULT, reader.unexpected());
        }
    }

    private static DatasetContract contract(FileKind kind, CsvDialect dialect, List<Column> columns) {
        return new DatasetContract(
                "draft",
                "",
                "",
                "",
                ArrivalRules.of("**"),
                kind.format(),
                kind.rows().isEmpty() ? Optional.empty() : Optional.of(kind.rows()),
                dialect,
                columns,
                FileRules.NONE,
                List.of(),
                Optional.empty());
    }

    /** Reads all values as texts. */
    private static List<ColumnProfile> profiles(SourceFile file, FileKind kind, Detected detected, boolean byPosition)
            throws IOException {
        List<Column> columns = IntStream.range(0, detected.names().size())
                .mapToObj(i -> byPosition
                        ? textColumn(i)
                        : textColumn(i, detected.names().get(i), 0))
                .toList();
        List<ColumnProfile> profiles = columns.stream()
                .map(column -> new ColumnProfile(detected.dialect()))
                .toList();
        ContractTrial.validate(contract(kind, detected.dialect(), columns), file, batch -> {
            for (int column = 0; column < profiles.size(); column++) {
                add(batch, column, profiles.get(column));
            }
        });
        return profiles;
    }

    /** The column in a place, whatever its name. */
    private static Column textColumn(int index) {
        return textColumn(index, "c" + index, index + 1);
    }

    private static Column textColumn(int index, String name, int position) {
        return new Column(
                "c" + index,
                name,
                new ColumnType.Text(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                "",
                Column.Presence.OPTIONAL,
                position,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static void add(TypedBatch batch, int column, ColumnProfile profile) {
        ColumnVector.Texts texts = (ColumnVector.Texts) batch.column(column);
        for (int n = 0; n < batch.selected(); n++) {
            int row = batch.selectedRow(n);
            if (texts.isMissing(row)) {
                profile.addMissing();
            } else {
                profile.add(texts.bytes(), texts.start(row), texts.length(row));
            }
        }
    }
}
