package io.landfall.format.csv;

import io.landfall.contract.message.Message;
import io.landfall.format.record.Row;
import io.landfall.format.record.TransposedSize;
import io.landfall.format.source.UnreadableFileException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rewrites a text as RFC 4180 in UTF-8, with its columns as lines. The titles above them keep their lines. */
final class TransposedText {
    private TransposedText() {}

    static InputStream open(TextSource text) throws IOException {
        int from = text.syntax().transposedFrom();
        TransposedSize size = new TransposedSize();
        List<Row> titles = new ArrayList<>();
        List<Row> table = new ArrayList<>();
        text.with(text.syntax().transposed(0)).grid(1).read(row -> {
            if (row.line() < from) {
                titles.add(row);
            } else if (row.filled() > 0 || row.misquoted()) {
                table.add(row);
            }
            size.add(table.size(), row.size(), row.length() + row.size());
            return true;
        });
        StringBuilder lines = new StringBuilder();
        long next = 1;
        for (Row title : titles) {
            lines.append("\n".repeat((int) (title.line() - next)))
                    .append(line(title.cells().stream().map(cell -> cell.replaceAll("[\r\n]+", " ")), text));
            next = title.line() + 1;
        }
        lines.append("\n".repeat((int) (from - next)));
        IntStream.range(0, width(table))
                .forEach(field -> lines.append(line(
                        table.stream()
                                .map(row -> field < row.size() ? row.cells().get(field) : ""),
                        text)));
        byte[] bytes = lines.toString().getBytes(StandardCharsets.UTF_8);
        RewrittenLines.invalidateReplacements(bytes);
        return new ByteArrayInputStream(bytes);
    }

    /** One field too many or too few would move all later values of a line into other rows. */
    private static int width(List<Row> table) throws UnreadableFileException {
        int first = table.stream()
                .mapToInt(Row::size)
                .filter(size -> size > 1)
                .findFirst()
                .orElse(1);
        int width = Math.min(first, table.stream().mapToInt(Row::extent).max().orElse(0));
        for (Row row : table) {
            if (row.size() > TextGrid.MAX_FIELDS) {
                throw new UnreadableFileException(
                        "too-many-columns", Message.of("reading.many-columns").with("max", TextGrid.MAX_FIELDS));
            }
            if (row.misquoted() || row.extent() > width || (row.extent() > 1 && row.size() < width)) {
                throw new UnreadableFileException(
                        "corrupt", Message.of("mark.transposed-uneven").with("line", row.line()));
            }
        }
        return width;
    }

    private static String line(Stream<String> cells, TextSource text) {
        char delimiter = RewrittenLines.delimiter(text.syntax());
        String special = "\"\r\n" + delimiter + text.declared().comment();
        return cells.map(cell -> cell.chars().anyMatch(sign -> special.indexOf(sign) >= 0)
                        ? '"' + cell.replace("\"", "\"\"") + '"'
                        : cell)
                .collect(Collectors.joining(String.valueOf(delimiter), "", "\n"));
    }
}
