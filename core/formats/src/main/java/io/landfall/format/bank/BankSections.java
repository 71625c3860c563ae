package io.landfall.format.bank;

import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextLines;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits a bank exchange text into its documents and accounts, which have a line {@code name=value} for each field. */
final class BankSections implements Closeable {
    static final String START = "1CClientBankExchange";
    static final String DOCUMENT = "СекцияДокумент";
    static final String ACCOUNT = "СекцияРасчСчет";
    static final String END = "КонецФайла";

    private static final Map<String, String> ENDS = Map.of(DOCUMENT, "КонецДокумента", ACCOUNT, "КонецРасчСчет");
    private static final Pattern FIELD = Pattern.compile("(?s)(\\p{L}[\\p{L}\\d_]{0,62}+) *+=(.*)");
    private static final int MAX_LINES = 500;
    private static final int MAX_CHARACTERS = 100_000;

    private final TextLines lines;
    private final Map<String, String> header = new LinkedHashMap<>();
    private final Set<String> accounts = new HashSet<>();
    private boolean isEnded;

    /** A document, whose first field is its kind, or the balances of an account in a period. */
    record Section(boolean isDocument, long line, Map<String, String> fields) {
        String get(String name) {
            return fields.getOrDefault(name, "");
        }
    }

    BankSections(Container container, int entry) throws IOException {
        String charset = charsetOf(container.head(entry));
        this.lines = new TextLines(container.open(entry), charset);
    }

    /** The names of the format prove the charset. The line that declares it is often wrong. */
    static String charsetOf(byte[] head) {
        return Stream.of("UTF-8", "IBM866", "KOI8-R")
                .filter(name -> Stream.of("Версия", "Кодировка", "Секция")
                        .anyMatch(new String(head, Charset.forName(name))::contains))
                .findFirst()
                .orElse("windows-1251");
    }

    /** The first fields outside of sections. */
    Map<String, String> header() {
        return header;
    }

    /** The accounts that are named outside of sections. */
    Set<String> accounts() {
        return accounts;
    }

    Optional<Section> next() throws IOException {
        for (String line = lines.next(); !line.isEmpty(); line = lines.next()) {
            String name = nameIn(line);
            String value = line.substring(line.indexOf('=') + 1).strip();
            isEnded = name.equals(END);
            if (ENDS.containsKey(name)) {
                return Optional.of(section(name, value));
            }
            if (ENDS.containsValue(name)) {
                throw misplaced(name);
            }
            if (header.size() < MAX_LINES
                    && line.length() < 1_000
                    && FIELD.matcher(line).matches()) {
                header.putIfAbsent(name, value);
                if (name.equals("РасчСчет") && accounts.size() < MAX_LINES) {
                    accounts.add(value);
                }
            }
        }
        if (!isEnded) {
            throw cut();
        }
        return Optional.empty();
    }

    private Section section(String kind, String title) throws IOException {
        long first = lines.number();
        Map<String, String> fields = new LinkedHashMap<>(Map.of(kind, title));
        String last = kind;
        int characters = 0;
        for (String line = lines.next(); !line.isEmpty(); line = lines.next()) {
            String name = nameIn(line);
            characters += line.length();
            if (name.equals(ENDS.get(kind))) {
                return new Section(kind.equals(DOCUMENT), first, fields);
            }
            if (ENDS.containsKey(name) || ENDS.containsValue(name) || name.equals(END)) {
                throw misplaced(name);
            }
            if (lines.number() - first > MAX_LINES || characters > MAX_CHARACTERS) {
                throw new UnreadableFileException(
                        RecordLimits.TOO_LONG,
                        Message.of("sections.long")
                                .with("line", first)
                                .with("lines", MAX_LINES)
                                .with("characters", MAX_CHARACTERS));
            }
            // A line without a name continues the value above it. No number survives a second value, so its row is
            // rejected.
            Matcher field = FIELD.matcher(line.strip());
            boolean isNamed = field.matches();
            last = isNamed ? name : last;
            fields.merge(
                    last,
                    (isNamed ? field.group(2) : line).strip(),
                    (one, other) -> one.equals(other) ? one : (one + "\n" + other).strip());
        }
        throw cut();
    }

    private static String nameIn(String line) {
        return line.split("=", 2)[0].strip().replace('ё', 'е');
    }

    private UnreadableFileException misplaced(String name) {
        return new UnreadableFileException(
                "corrupt",
                Message.of("sections.misplaced").with("line", lines.number()).with("text", name));
    }

    private UnreadableFileException cut() {
        return new UnreadableFileException(
                "truncated",
                Message.of("sections.cut").with("line", lines.number()).with("mark", END));
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
