package io.landfall.fuzz;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.reading.layout.LayoutFuzz;
import io.landfall.rows.csv.DelimitedTextFuzz;
import io.landfall.rows.inspection.ChecksumFileFuzz;
import io.landfall.rows.inspection.ParameterFileFuzz;
import io.landfall.rows.validation.NumberParserFuzz;
import io.landfall.rows.validation.TimeParserFuzz;
import java.io.IOException;
import java.util.Locale;

/** What is fuzzed: everything that reads untrusted bytes. */
enum FuzzTarget {
    TEXT,
    LAYOUT,
    NUMBER,
    TIME,
    CONTRACT,
    PARAMETERS,
    EVENT,
    CHECKSUM,
    CONTAINER,
    CHARSET,
    JSON_LINES,
    JSON_ARRAY,
    AVRO,
    XLSX,
    XLSB,
    XLS,
    OLD_XLS,
    BANK_EXCHANGE,
    LVM,
    ODS,
    XML_SPREADSHEET,
    HTML,
    DBF,
    XML,
    PARQUET;

    /** What the target is called on the command line, and its folder of inputs. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Takes one input, and throws if what must hold doesn't. */
    void take(byte[] input) throws IOException {
        switch (this) {
            case TEXT -> DelimitedTextFuzz.take(input);
            case LAYOUT -> LayoutFuzz.take(input);
            case NUMBER -> NumberParserFuzz.take(input);
            case TIME -> TimeParserFuzz.take(input);
            case CONTRACT -> ContractReaderFuzz.take(input);
            case PARAMETERS -> ParameterFileFuzz.take(input);
            case EVENT -> EventFuzz.take(input);
            case CHECKSUM -> ChecksumFileFuzz.take(input);
            case CONTAINER -> ContainerFuzz.take(input);
            case CHARSET -> CharsetFuzz.take(input);
            case JSON_LINES -> RecordsFuzz.jsonLines(input);
            case JSON_ARRAY -> RecordsFuzz.jsonArray(input);
            case AVRO -> RecordsFuzz.avro(input);
            case XLSX -> RecordsFuzz.office(FileFormat.XLSX, WorkbookParts.zip(input));
            case XLSB -> RecordsFuzz.xlsb(input);
            case BANK_EXCHANGE -> RecordsFuzz.office(FileFormat.BANK_EXCHANGE, input);
            case LVM -> RecordsFuzz.office(FileFormat.LVM, input);
            case XLS, OLD_XLS -> RecordsFuzz.xls(input);
            case ODS -> RecordsFuzz.ods(input);
            case XML_SPREADSHEET -> RecordsFuzz.office(FileFormat.XML_SPREADSHEET, input);
            case HTML -> RecordsFuzz.office(FileFormat.HTML, input);
            case DBF -> RecordsFuzz.office(FileFormat.DBF, input);
            case XML -> RecordsFuzz.office(FileFormat.XML, input);
            case PARQUET -> RecordsFuzz.parquet(input);
        }
    }
}
