package io.landfall.engine.correction;

import io.landfall.contract.text.FormulaEscape;
import io.landfall.engine.correction.RejectTable.Line;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a table as comma-separated UTF-8 with a byte order mark, by which Excel knows the charset. No cell is a formula. */
final class CsvTable implements AutoCloseable {
    private static final Pattern PLAIN = Pattern.compile("[^\\s\",]([^\"\\r\\n,]*[^\\s\",])?");

    private final BufferedWriter out;

    CsvTable(Path file, List<String> header) throws IOException {
        out = Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        out.write('\uFEFF');
        write(header);
    }

    void write(Line line) {
        List<String> cells = new ArrayList<>(line.cells());
        cells.set(0, RejectTable.escapeFileName(cells.get(0)));
        try {
            write(cells);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(List<String> cells) throws IOException {
        out.write(
                cells.stream().map(FormulaEscape::escape).map(CsvTable::quoted).collect(Collectors.joining(",")));
        out.write("\r\n");
    }

    private static String quoted(String cell) {
        return cell.isEmpty() || PLAIN.matcher(cell).matches() ? cell : '"' + cell.replace("\"", "\"\"") + '"';
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
