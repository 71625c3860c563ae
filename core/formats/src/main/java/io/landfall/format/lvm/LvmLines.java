package io.landfall.format.lvm;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextLines;
import java.io.Closeable;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The cells of a measurement text, without its special blocks. */
final class LvmLines implements Closeable {
    private static final String END_OF_HEADER = "***End_of_Header***";
    private static final int MAX_HEADER_LINES = 200;
    private static final int MAX_HEADER_CHARACTERS = 2_000_000;
    private static final int MAX_CELLS = 5_000;

    /** Tabs, line ends, commas and backslashes in texts. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\(0[9AD]|[25]C)");

    private final TextLines lines;
    private String separator = "";
    private String text = "";

    LvmLines(TextLines lines) {
        this.lines = lines;
    }

    /** The cells of the next line, up to its last value; none at the end. */
    List<String> next() throws IOException {
        boolean isSpecial = false;
        for (text = lines.next(); !text.isEmpty(); text = lines.next()) {
            if (text.startsWith("***Start_Special") || text.startsWith("***End_Special")) {
                isSpecial = text.startsWith("***Start");
            } else if (!isSpecial) {
                List<String> cells = cells();
                if (!cells.isEmpty()) {
                    return cells;
                }
            }
        }
        if (isSpecial) {
            throw cut("***End_Special***");
        }
        return List.of();
    }

    private List<String> cells() throws UnreadableFileException {
        if (separator.isEmpty()) {
            separator = text.contains("\t") ? "\t" : text.contains(",") ? "," : "";
        }
        String[] cells = text.split(separator.isEmpty() ? "\t" : separator, MAX_CELLS + 1);
        if (cells.length > MAX_CELLS) {
            throw new UnreadableFileException(
                    "too-many-columns", Message.of("reading.many-columns").with("max", MAX_CELLS));
        }
        int extent = 0;
        for (int i = 0; i < cells.length; i++) {
            cells[i] = (cells[i].indexOf('\\') < 0 ? cells[i] : unescaped(cells[i])).strip();
            extent = cells[i].isEmpty() ? extent : i + 1;
        }
        return List.of(cells).subList(0, extent);
    }

    private static String unescaped(String cell) {
        return ESCAPE.matcher(cell)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }

    /** Reads the header of the file. */
    Map<String, String> settings() throws IOException {
        Map<String, String> settings = new LinkedHashMap<>();
        header(next()).forEach((name, cells) -> settings.put(name, String.join(" ", cells.subList(1, cells.size()))));
        return settings;
    }

    /** Reads the rest of a header, and returns its lines by their first cells. */
    Map<String, List<String>> header(List<String> first) throws IOException {
        Map<String, List<String>> header = new LinkedHashMap<>();
        long start = line();
        int characters = 0;
        for (List<String> cells = first; !cells.isEmpty(); cells = next()) {
            String name = cells.get(0);
            if (name.equals(END_OF_HEADER)) {
                return header;
            }
            if (name.isEmpty() || LvmSegment.number(name).isPresent()) {
                throw misplaced();
            }
            header.put(name, cells);
            characters += text.length();
            if (header.size() > MAX_HEADER_LINES || characters > MAX_HEADER_CHARACTERS) {
                throw new UnreadableFileException(
                        RecordLimits.TOO_LONG,
                        Message.of("sections.long")
                                .with("line", start)
                                .with("lines", MAX_HEADER_LINES)
                                .with("characters", MAX_HEADER_CHARACTERS));
            }
        }
        throw cut(END_OF_HEADER);
    }

    private UnreadableFileException cut(String mark) {
        return new UnreadableFileException(
                "truncated", Message.of("sections.cut").with("line", line()).with("mark", mark));
    }

    UnreadableFileException misplaced() {
        return new UnreadableFileException(
                "corrupt",
                Message.of("sections.misplaced").with("line", line()).with("text", UntrustedText.line(text, 60)));
    }

    long line() {
        return lines.number();
    }

    String text() {
        return text;
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
