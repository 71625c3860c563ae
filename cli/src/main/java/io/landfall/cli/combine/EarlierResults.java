package io.landfall.cli.combine;

import io.landfall.rows.export.JoinedColumn;
import io.landfall.totals.table.RowWriter;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Recognises what {@code combine} and {@code rejects} wrote, by the columns for the origin of rows. As input, it would double them. */
final class EarlierResults {
    private static final int MAX_BYTES = 1 << 18;
    private static final Pattern HEADER =
            Pattern.compile("(?:^|[,;])_file[,;](?:_sheet[,;])?(?:_line|_generation)(?:[,;]|$)");

    private EarlierResults() {}

    /** False for a file that can't be read: draft or landing reports that. */
    static boolean is(Path file) {
        try {
            return switch (RowWriter.kind(file)) {
                case "csv" -> HEADER.matcher(firstLine(file)).find();
                case "xlsx" -> hasBoth(sharedTexts(file), ">", "<");
                case "parquet" -> hasBoth(footer(file), "\5", ""); // Thrift writes the length before a name
                default -> false;
            };
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean hasBoth(byte[] bytes, String before, String after) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        return text.contains(before + JoinedColumn.FILE + after) && text.contains(before + JoinedColumn.LINE + after);
    }

    private static String firstLine(Path file) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            for (int next = in.read();
                    next >= 0 && next != '\n' && next != '\r' && line.size() < MAX_BYTES;
                    next = in.read()) {
                line.write(next);
            }
        }
        return line.toString(StandardCharsets.UTF_8).replace("\uFEFF", "");
    }

    private static byte[] sharedTexts(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            ZipEntry texts = zip.getEntry("xl/sharedStrings.xml");
            return texts == null ? new byte[0] : zip.getInputStream(texts).readNBytes(MAX_BYTES);
        }
    }

    /** The start of the footer, which has the schema. */
    private static byte[] footer(Path file) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            long end = in.length() - 2 * Integer.BYTES;
            in.seek(end);
            long length = Integer.toUnsignedLong(Integer.reverseBytes(in.readInt()));
            byte[] bytes = new byte[(int) Math.min(MAX_BYTES, length)];
            in.seek(end - length);
            in.readFully(bytes);
            return bytes;
        }
    }
}
