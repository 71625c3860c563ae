package io.landfall.report.consolidation;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.PreprocessStep;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.ReportSource;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.util.CellAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the few files of a report that may lend it their layout. */
final class SentForms {
    private static final Logger LOG = LoggerFactory.getLogger(SentForms.class);
    private static final int MAX_FILES = 3;

    private SentForms() {}

    /** One filled form: a table, or the tables of its sections. */
    private record Candidate(SourceFile file, DatasetContract contract, TableLayout layout, List<Table> tables) {
        LocalDate day() {
            return contract.overview()
                    .time()
                    .map(tables.get(0).titles()::get)
                    .map(day -> LocalDate.parse(day.substring(0, 10)))
                    .or(() -> file.version()
                            .flatMap(version -> version.facts().span())
                            .map(span -> span.last().toLocalDate()))
                    .orElse(LocalDate.MIN);
        }

        boolean hasStyles() {
            return layout.format() == FileFormat.XLSX || layout.format() == FileFormat.XLS;
        }
    }

    /** The best first, one for each sender: the newest, since a header may name the year to date, and then workbooks without doubts. */
    static List<SentBook> read(ReportSource source, Days days, HadoopFiles hdfs) throws IOException {
        List<Candidate> candidates = source.sealed().stream()
                .flatMap(file -> candidates(source, file))
                .filter(candidate -> days.contains(candidate.day()))
                .sorted(Comparator.comparing(Candidate::day)
                        .thenComparing(Candidate::hasStyles)
                        .thenComparing(candidate -> candidate.file().status() != FileStatus.AMBER)
                        .thenComparingLong(
                                candidate -> candidate.file().entry().rows().stored())
                        .thenComparing(candidate -> candidate.file().name())
                        .reversed())
                .toList();
        Set<String> senders = new HashSet<>();
        List<SentBook> forms = new ArrayList<>();
        for (Candidate candidate : candidates) {
            SourceFile file = candidate.file();
            if (senders.size() < MAX_FILES && senders.add(file.sender().isEmpty() ? file.name() : file.sender())) {
                raw(file.entry(), hdfs).flatMap(bytes -> open(candidate, bytes)).ifPresent(forms::add);
            }
        }
        return forms;
    }

    /** The unit in a title or a header is not that of converted figures. */
    private static Stream<Candidate> candidates(ReportSource source, SourceFile file) {
        return source.contractOf(file).stream()
                .filter(contract -> TotalRules.of(contract).form().isPresent()
                        && contract.preprocess().stream().noneMatch(PreprocessStep.Scale.class::isInstance))
                .flatMap(contract -> file.entry().layout().stream()
                        .flatMap(layout -> forms(contract, layout).stream()
                                .map(tables -> new Candidate(file, contract, layout, tables))))
                .filter(candidate -> candidate.tables().stream()
                        .flatMap(table -> table.spellings().values().stream())
                        .allMatch(spelling -> spelling.conversion().isEmpty()));
    }

    private static Collection<List<Table>> forms(DatasetContract contract, TableLayout layout) {
        if (contract.get(ContractKeys.FORM_SECTIONS).all().isEmpty()) {
            return layout.tables().stream().map(List::of).toList();
        }
        List<String> ofForm = Stream.concat(
                        contract.overview().time().stream(),
                        contract.senders().all().stream()
                                .flatMap(sender -> sender.mark().stream())
                                .map(mark -> mark.column()))
                .distinct()
                .toList();
        return layout.tables().stream()
                .collect(Collectors.groupingBy(
                        table -> ofForm.stream()
                                .map(column -> table.titles().getOrDefault(column, ""))
                                .toList(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
    }

    private static Optional<byte[]> raw(LedgerEntry entry, HadoopFiles hdfs) throws IOException {
        if (entry.raw().isEmpty() || entry.bytes() > Sheets.MAX_BYTES) {
            return Optional.empty();
        }
        try (FSDataInputStream in = hdfs.fileSystem()
                .open(new org.apache.hadoop.fs.Path(
                        hdfs.root(), entry.raw().get().path()))) {
            byte[] bytes = new byte[(int) entry.bytes()];
            in.readFully(entry.raw().get().offset(), bytes);
            return Optional.of(bytes);
        } catch (FileNotFoundException e) {
            return Optional.empty(); // a raw copy may expire before its rows
        }
    }

    /** Landing reads more than POI does, such as XLSB and archives. The figures of such a file count all the same. */
    private static Optional<SentBook> open(Candidate candidate, byte[] bytes) {
        try {
            Optional<Workbook> workbook = candidate.hasStyles() ? Optional.of(Sheets.open(bytes)) : Optional.empty();
            List<SentForm> tables = new ArrayList<>();
            for (Table table : candidate.tables()) {
                String name = table.syntax().sheet();
                Optional<Sheet> sheet = workbook.map(book -> name.isEmpty() ? book.getSheetAt(0) : book.getSheet(name));
                NavigableMap<CellAddress, String> texts =
                        sheet.isPresent() ? Sheets.texts(sheet.get()) : title(candidate.layout(), table, bytes);
                tables.add(new SentForm(
                        candidate.contract(), candidate.file().sender(), candidate.day(), table, sheet, texts));
            }
            tables.removeIf(table -> table.texts().isEmpty());
            return tables.isEmpty() ? Optional.empty() : Optional.of(new SentBook(tables));
        } catch (IOException | RuntimeException e) {
            LOG.info("{} lends no layout: {}", candidate.file().entry().file().key(), e.toString());
            return Optional.empty();
        }
    }

    private static NavigableMap<CellAddress, String> title(TableLayout layout, Table table, byte[] bytes)
            throws IOException {
        if (layout.format() == FileFormat.ODS) {
            return PlainTitles.ofOds(bytes, table);
        }
        return layout.format() == FileFormat.CSV
                ? PlainTitles.ofText(new String(bytes, Charset.forName(layout.charsetOf(table))), table)
                : new TreeMap<>();
    }
}
