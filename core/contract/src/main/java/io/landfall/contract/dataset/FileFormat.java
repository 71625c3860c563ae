package io.landfall.contract.dataset;

import java.util.List;

/** The format of the dataset's files ({@code customProperties: landfall.format}). */
public enum FileFormat {
    /** Delimited text by the {@link CsvDialect}. */
    CSV("CSV", "csv", true),
    /** One JSON object a line, UTF-8. */
    JSON_LINES("JSON lines", "jsonl", true),
    /** One JSON array of objects, UTF-8. */
    JSON_ARRAY("JSON", "json", true),
    /** Apache Parquet. */
    PARQUET("Parquet", "parquet", false),
    /** Apache Avro object container. */
    AVRO("Avro", "avro", false),
    /** An Office Open XML workbook, also a binary one. */
    XLSX("XLSX", "xlsx", false),
    /** A workbook of Excel 5 to 2003. */
    XLS("XLS", "xls", false),
    /** An OpenDocument spreadsheet. */
    ODS("ODS", "ods", false),
    /** The tables of a web page. */
    HTML("HTML", "html", true),
    /** Excel's XML Spreadsheet 2003. */
    XML_SPREADSHEET("XML Spreadsheet", "xml", true),
    /** A table of dBase or FoxPro. */
    DBF("DBF", "dbf", false),
    /** An XML document with an element for each row. */
    XML("XML", "xml", true),
    /** The text in which banks and 1C exchange payments. */
    BANK_EXCHANGE("1CClientBankExchange", "txt", true),
    /** LabVIEW's measurement text. */
    LVM("LabVIEW", "lvm", true);

    private final String title;
    private final String ending;
    private final boolean text;

    FileFormat(String title, String ending, boolean text) {
        this.title = title;
        this.ending = ending;
        this.text = text;
    }

    /** Whether its files are workbooks. */
    public boolean hasSheets() {
        return this == XLSX || this == XLS || this == ODS || this == HTML || this == XML_SPREADSHEET;
    }

    /** Its name for people. */
    public String title() {
        return title;
    }

    /** The usual ending of its files, without the dot. */
    public String ending() {
        return ending;
    }

    /** Usual file names. Text formats may also be compressed. */
    public List<String> patterns() {
        return text ? List.of("*." + ending, "*." + ending + ".{gz,zst,bz2,zip}") : List.of("*." + ending);
    }
}
