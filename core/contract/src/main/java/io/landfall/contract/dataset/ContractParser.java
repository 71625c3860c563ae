package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.internal.answer.KeptAnswer;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.source.TopicSource;
import io.landfall.contract.text.Sha256;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses one document into a {@link DatasetContract} and collects every problem in it. */
final class ContractParser {
    private static final String FORMAT = "landfall.format";
    private static final String SHEET = "landfall.sheet";
    private static final String ROWS = "landfall.rows";
    private static final String CSV = "landfall.csv";
    private static final String PREPROCESS = "landfall.preprocess";
    private static final String REPORT = "landfall.report";
    private static final Set<String> PROPERTIES = Stream.of(
                    Set.of(FORMAT, SHEET, ROWS, CSV, PREPROCESS, REPORT, ContractSqlParser.READS),
                    Set.of(ReadingRulesParser.READING, ReadingRulesParser.UNPIVOT),
                    Set.of(SendersParser.SENDERS, OverviewColumns.PROPERTY, FixedForm.PROPERTY, SeriesRules.PROPERTY),
                    Set.of(Rule.PROPERTY, Limit.PROPERTY, NamedFigure.PROPERTY),
                    ArrivalRulesParser.PROPERTIES,
                    CustomProperties.withKeys(false, KeptAnswer.PROPERTY),
                    FileRulesParser.PROPERTIES)
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());

    private ContractParser() {}

    /**
     * Parses a document.
     *
     * @param whole the document's bytes
     * @param sql what the contract's SQL file says
     * @param lists tables that lie beside the contract, as CSV, by name
     * @throws InvalidContractException with every problem, in the order of the file
     */
    static DatasetContract read(
            ContractDocument document, byte[] whole, Optional<String> sql, Map<String, String> lists) {
        ContractProblems problems = new ContractProblems(document);
        ColumnsParser.lowerNames(document);
        Variables.refuse(document, problems);
        ContractSchemaValidator.check(document, problems);
        CustomProperties properties = CustomProperties.of(document, JsonPointer.empty(), PROPERTIES, problems);
        CustomProperties.of(document, JsonPointer.compile("/schema/0"), Set.of(), problems);
        String id = DatasetName.read(document, problems);
        FileFormat format = document.choice(
                properties.value(FORMAT),
                properties.values().containsKey(CSV) ? FileFormat.CSV : SourceParser.format(document));
        Optional<String> sheet = sheet(document, problems, properties.value(SHEET), format);
        Optional<String> array = array(document, problems, properties.value(ROWS), format);
        CsvDialect csv = CsvDialectParser.read(document, problems, properties.value(CSV), format);
        CompanionsParser companions = ArrivalRulesParser.companions(document, problems, properties);
        ArrivalRules arrival = ArrivalRulesParser.read(document, problems, properties, format, companions);
        ReadingRulesParser reading = new ReadingRulesParser(
                document, problems, properties, arrival.source().isPresent());
        SeriesParser series = new SeriesParser(document, problems, properties);
        List<Column> columns = ColumnsParser.read(
                document,
                problems,
                format,
                csv.header().present(),
                companions.parameters(),
                reading,
                series.dateColumn());
        reading.unpivot(properties.value(ReadingRulesParser.UNPIVOT), format);
        reading.keys();
        FileRules fileRules = FileRulesParser.read(document, problems, properties);
        Set<String> names = columnNames(document);
        Map<String, ColumnType> types = types(columns);
        List<PreprocessStep> steps =
                PreprocessStepsParser.read(document, problems, properties.value(PREPROCESS), names, types);
        Optional<ContractSql> allSql =
                ContractSqlParser.read(document, problems, properties, sql, lists, columns, whole);
        Optional<ReportBinding> report = ReportBindingParser.read(
                document,
                problems,
                properties.value(REPORT),
                names,
                allSql,
                arrival.deliveries().isPresent());
        if (allSql.isPresent()) {
            refuseWindow(document, problems, arrival);
        }
        Senders senders =
                SendersParser.read(document, problems, properties.value(SendersParser.SENDERS), columns, reading);
        OverviewColumns overview = new OverviewParser(
                        document, problems, properties.value(OverviewColumns.PROPERTY), columns)
                .read(
                        arrival.publish().month().or(() -> series.defaultTime(columns)),
                        report,
                        series.isSnapshots(),
                        properties.value(FixedForm.PROPERTY),
                        properties.value(NamedFigure.PROPERTY));
        Optional<SeriesRules> relation =
                series.read(columns, fileRules, overview.time(), reading.rules().mode());
        if (!problems.none()) {
            throw new InvalidContractException(problems.inOrder());
        }
        return new DatasetContract(
                id,
                document.root().path("name").asText(id),
                document.root().path("version").asText(),
                Sha256.hex(whole),
                arrival,
                format,
                sheet.or(() -> array),
                csv,
                columns,
                fileRules,
                steps,
                allSql,
                report,
                reading.rules(),
                senders,
                overview,
                relation);
    }

    private static void refuseWindow(ContractDocument document, ContractProblems problems, ArrivalRules arrival) {
        if (arrival.source().orElse(null) instanceof TopicSource topic
                && topic.window().isPresent()) {
            problems.key(
                    SourceParser.server(document),
                    "has a landfall.window, which sees rows before SQL changes them; declare it in another contract for the"
                            + " same topic, without SQL");
        }
    }

    /** The sheet to read. Digits are a sheet number, so a sheet name can't consist of digits only. */
    private static Optional<String> sheet(
            ContractDocument document, ContractProblems problems, JsonPointer place, FileFormat format) {
        Optional<String> sheet = document.scalar(place);
        if (sheet.isPresent() && !format.hasSheets()) {
            problems.value(place, "is supported for landfall.format: xlsx only; leave it out");
        }
        if (document.text(place).filter(text -> text.matches("\\d+")).isPresent()) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(sheet.orElse(""))
                            + " is a name of digits, which would be taken for a number; write"
                            + " it without quotes if it is the sheet's number");
        }
        return document.at(place).isNumber() ? Optional.of(document.at(place).asText()) : sheet;
    }

    /** The array of a JSON document, without the brackets that make it readable. */
    private static Optional<String> array(
            ContractDocument document, ContractProblems problems, JsonPointer place, FileFormat format) {
        Optional<String> array = document.text(place);
        boolean isLines = format == FileFormat.JSON_LINES
                && !array.orElse("").startsWith("*")
                && !array.orElse("").contains(".*");
        if (array.isPresent() && format != FileFormat.JSON_ARRAY && format != FileFormat.XML && !isLines) {
            problems.value(
                    place,
                    "is supported for landfall.format: json-array, and an array in each line also for json-lines; leave"
                            + " it out");
        }
        return array.map(text -> text.replace("[*]", ""));
    }

    private static Map<String, ColumnType> types(List<Column> columns) {
        Map<String, ColumnType> types = new HashMap<>();
        columns.forEach(column -> types.put(column.name(), column.type()));
        return types;
    }

    /** The names of all columns, including those with an invalid type, so that they are not reported as missing. */
    private static Set<String> columnNames(ContractDocument document) {
        Set<String> names = new HashSet<>();
        document.at(JsonPointer.compile("/schema/0/properties"))
                .forEach(column -> names.add(column.path("name").asText()));
        return names;
    }
}
