package io.landfall.engine.draft;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.format.container.Container;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextCharset;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The format of a file, from its first bytes, and the parts of its name.
 *
 * @param rows path of the array with the rows in a JSON document; empty if the file has no such document
 * @param stem the name without its extensions
 * @param extension such as {@code csv}; empty if there is none
 * @param packing the extension of a compressed file, such as {@code .gz}; empty if there is none
 * @param nested whether the name is a path with folders
 */
public record FileKind(FileFormat format, String rows, String stem, String extension, String packing, boolean nested) {
    private static final int HEAD = 4_096;

    /** What people take for tables, by how it begins. */
    private static final Map<String, Message> NO_TABLES = Map.of(
            "<?xml", Message.text("XML"),
            "<!doctype", Message.of("draft.web-page"),
            "<html", Message.of("draft.web-page"),
            "%pdf", Message.of("draft.pdf"),
            "{\\rtf", Message.of("draft.rich-text"));

    private static final Pattern NAME = Pattern.compile("(.+?)(?:\\.([^.]+?))?(\\.(?i:gz|zst|bz2|zip))?");

    static FileKind of(SourceFile file) throws IOException {
        String last = file.name().substring(file.name().lastIndexOf('/') + 1);
        boolean nested = last.length() < file.name().length();
        Matcher name = NAME.matcher(last);
        if (!name.matches()) {
            return of(file, last, "", "", nested);
        }
        String extension = name.group(2) == null ? "" : name.group(2);
        String packing = name.group(3) == null ? "" : name.group(3);
        return of(file, name.group(1), extension, packing, nested);
    }

    private static FileKind of(SourceFile file, String stem, String extension, String packing, boolean nested)
            throws IOException {
        FileFormat format = format(file, extension);
        String rows = "";
        if (format == FileFormat.JSON_LINES) {
            try (Container container = Container.open(file.original(), ContentLimits.DEFAULT);
                    InputStream in = TextCharset.json(
                            container.open(container.entries().get(0).number()))) {
                rows = JsonRows.find(in).orElse("");
            }
        }
        return new FileKind(rows.isEmpty() ? format : FileFormat.JSON_ARRAY, rows, stem, extension, packing, nested);
    }

    /** A file name without its extensions. */
    public static String stem(String fileName) {
        Matcher name = NAME.matcher(fileName);
        return name.matches() ? name.group(1) : fileName;
    }

    private static FileFormat format(SourceFile file, String extension) throws IOException {
        if (extension.toLowerCase(Locale.ROOT).equals("xlsx")) {
            return FileFormat.XLSX;
        }
        try (Container container = Container.open(file.original(), ContentLimits.DEFAULT);
                InputStream in = container.open(container.entries().get(0).number())) {
            return format(new String(in.readNBytes(HEAD), StandardCharsets.ISO_8859_1));
        }
    }

    private static FileFormat format(String head) throws UnreadableFileException {
        if (head.startsWith("PAR1")) {
            return FileFormat.PARQUET;
        }
        if (head.startsWith("Obj\u0001")) {
            return FileFormat.AVRO;
        }
        String text = head.replaceAll("[^\\x21-\\x7E]", "");
        for (Map.Entry<String, Message> other : NO_TABLES.entrySet()) {
            if (text.toLowerCase(Locale.ROOT).startsWith(other.getKey())) {
                throw new UnreadableFileException(
                        "no-table", Message.of("draft.no-table").with("kind", other.getValue()));
            }
        }
        if (text.startsWith("[{")) {
            return FileFormat.JSON_ARRAY;
        }
        return text.startsWith("{\"") ? FileFormat.JSON_LINES : FileFormat.CSV;
    }
}
