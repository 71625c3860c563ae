package io.landfall.contract.dataset;

import io.landfall.contract.internal.closing.Harmless;
import io.landfall.contract.internal.formula.Conditions;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.sender.Senders;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The format and rules of a dataset's files. Read from an Open Data Contract Standard document by {@link
 * ContractReader}.
 *
 * @param dataset the dataset's name, {@code [a-z][a-z0-9-]*}; also the name of its folders on HDFS
 * @param title title in reports and messages
 * @param sha256 SHA-256 of the document in hex; identifies the rules that a file was checked against
 * @param arrival which files are processed, and what happens to them afterwards
 * @param format file format
 * @param place where the rows lie in a file: name or number (from 1) of a sheet, the first by default; or the array in a
 *     JSON document, such as {@code data.items}
 * @param csv CSV dialect
 * @param columns declared columns in their order in Parquet
 * @param fileRules rules for the file as a whole
 * @param preprocess steps between validation and storage
 * @param sql what goes over the typed rows after these steps
 * @param report the report for the dataset's files
 * @param reading how far files may differ from all this
 * @param senders who sends its files
 * @param overview what it is summed up by
 * @param series how its files relate; its type is internal
 */
public record DatasetContract(
        String dataset,
        @Harmless String title,
        @Harmless String version,
        @Harmless String sha256,
        ArrivalRules arrival,
        @Harmless FileFormat format,
        @Harmless Optional<String> place,
        @Harmless CsvDialect csv,
        @Harmless List<Column> columns,
        FileRules fileRules,
        @Harmless List<PreprocessStep> preprocess,
        @Harmless Optional<ContractSql> sql,
        Optional<ReportBinding> report,
        ReadingRules reading,
        Senders senders,
        OverviewColumns overview,
        Optional<SeriesRules> series) {

    public DatasetContract {
        columns = List.copyOf(columns);
        preprocess = List.copyOf(preprocess);
    }

    /** A contract without a series. */
    public DatasetContract(
            String dataset,
            String title,
            String version,
            String sha256,
            ArrivalRules arrival,
            FileFormat format,
            Optional<String> place,
            CsvDialect csv,
            List<Column> columns,
            FileRules fileRules,
            List<PreprocessStep> preprocess,
            Optional<ContractSql> sql,
            Optional<ReportBinding> report,
            ReadingRules reading,
            Senders senders,
            OverviewColumns overview) {
        this(
                dataset,
                title,
                version,
                sha256,
                arrival,
                format,
                place,
                csv,
                columns,
                fileRules,
                preprocess,
                sql,
                report,
                reading,
                senders,
                overview,
                Optional.empty());
    }

    /** A contract without senders. */
    public DatasetContract(
            String dataset,
            String title,
            String version,
            String sha256,
            ArrivalRules arrival,
            FileFormat format,
            Optional<String> place,
            CsvDialect csv,
            List<Column> columns,
            FileRules fileRules,
            List<PreprocessStep> preprocess,
            Optional<ContractSql> sql,
            Optional<ReportBinding> report,
            ReadingRules reading) {
        this(
                dataset,
                title,
                version,
                sha256,
                arrival,
                format,
                place,
                csv,
                columns,
                fileRules,
                preprocess,
                sql,
                report,
                reading,
                Senders.NONE,
                OverviewColumns.NONE);
    }

    /** A contract that reads only what it declares. */
    public DatasetContract(
            String dataset,
            String title,
            String version,
            String sha256,
            ArrivalRules arrival,
            FileFormat format,
            Optional<String> place,
            CsvDialect csv,
            List<Column> columns,
            FileRules fileRules,
            List<PreprocessStep> preprocess,
            Optional<ContractSql> sql,
            Optional<ReportBinding> report) {
        this(
                dataset,
                title,
                version,
                sha256,
                arrival,
                format,
                place,
                csv,
                columns,
                fileRules,
                preprocess,
                sql,
                report,
                ReadingRules.STRICT);
    }

    /** A contract without SQL. */
    public DatasetContract(
            String dataset,
            String title,
            String version,
            String sha256,
            ArrivalRules arrival,
            FileFormat format,
            Optional<String> place,
            CsvDialect csv,
            List<Column> columns,
            FileRules fileRules,
            List<PreprocessStep> preprocess,
            Optional<ReportBinding> report) {
        this(
                dataset,
                title,
                version,
                sha256,
                arrival,
                format,
                place,
                csv,
                columns,
                fileRules,
                preprocess,
                Optional.empty(),
                report);
    }

    public DatasetContract withVersion(String name) {
        return new DatasetContract(
                dataset,
                title,
                name,
                sha256,
                arrival,
                format,
                place,
                csv,
                columns,
                fileRules,
                preprocess,
                sql,
                report,
                reading,
                senders,
                overview,
                series);
    }

    /** The same contract for a file that is written in another way. */
    public DatasetContract writtenAs(FileFormat otherFormat, Optional<String> otherPlace, List<Column> otherColumns) {
        return new DatasetContract(
                dataset,
                title,
                version,
                sha256,
                arrival,
                otherFormat,
                otherPlace,
                csv,
                otherColumns,
                fileRules,
                preprocess,
                sql,
                report,
                reading,
                senders,
                overview,
                series);
    }

    /** The same contract with other values of the {@link ContractKeys}. */
    public DatasetContract with(KeyValues keys) {
        ReadingRules rules =
                new ReadingRules(reading.mode(), reading.fromSheet(), reading.unpivot(), reading.replacements(), keys);
        return new DatasetContract(
                dataset,
                title,
                version,
                sha256,
                arrival,
                format,
                place,
                csv,
                columns,
                fileRules,
                preprocess,
                sql,
                report,
                rules,
                senders,
                overview,
                series);
    }

    /** The value of one of {@link ContractKeys}, or its default. */
    public <T> T get(ContractKey<T> key) {
        return reading.keys().get(key);
    }

    /** The name of its folder in the inbox; external text. */
    public String folder() {
        return arrival.folder().map(ArrivalRules.Folder::name).orElse(dataset);
    }

    /** Whether its folder has tables of other kinds, too. */
    public boolean sharesFolder() {
        return arrival.folder().filter(ArrivalRules.Folder::shared).isPresent();
    }

    /** Whether only what is declared is read: {@code landfall.reading: strict}. */
    public boolean readsOnlyDeclared() {
        return reading.mode() == ReadingRules.Mode.STRICT;
    }

    /** Whether the declaration wins wherever it can read a file, and a layout is searched for the other files. */
    public boolean prefersDeclared() {
        return reading.mode() == ReadingRules.Mode.COMPATIBLE;
    }

    /** Whether each file shows its own layout and spellings, and the declaration is only the first candidate. */
    public boolean findsLayout() {
        return reading.mode() == ReadingRules.Mode.ASK;
    }

    /** Whether its columns, types and senders follow its files, as those of a draft do. */
    public boolean grows() {
        return series.isPresent() && findsLayout();
    }

    /** Whether outlines, page breaks and blocks side by side are read as such. Older contracts keep the rows that they had. */
    public boolean readsStructure() {
        return grows() || !reading.fromGroup().isEmpty();
    }

    /** Whether a file is searched for conflicts with the other files and senders. */
    public boolean looksForConflicts() {
        return series.isPresent() || !readsOnlyDeclared();
    }

    /** Whether stored files are read again without a command when the contract changes. */
    public boolean rereadsStoredFiles() {
        return series.isPresent();
    }

    /** Its formulas, steps, rules and limits; the type is internal. */
    public Evaluation evaluation() {
        return sql.map(ContractSql::evaluation).orElse(Evaluation.NONE);
    }

    /** Whether its SQL or formulas read another dataset. */
    public boolean reads(String other) {
        return !other.equals(dataset)
                && (evaluation().datasets().contains(other)
                        || sql.filter(its -> its.datasets().contains(other)).isPresent());
    }

    /** What formulas may call its columns; the type is internal. */
    public FormulaNames formulaNames() {
        return Column.formulaNames(columns);
    }

    /** Finds the conditions in its formulas; the type is internal. */
    public Conditions conditions() {
        return new Conditions(
                formulaNames(),
                columns.stream()
                        .filter(column -> column.type() instanceof ColumnType.Bool)
                        .map(Column::name)
                        .collect(Collectors.toSet()));
    }

    /** What people call a column; its name if it is not declared, such as one that SQL derives. */
    public String titleOf(String column) {
        int index = indexOf(column);
        return index < 0 ? column : columns.get(index).title();
    }

    public int indexOf(String column) {
        return columns.stream().map(Column::name).toList().indexOf(column);
    }
}
