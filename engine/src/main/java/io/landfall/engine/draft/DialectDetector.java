package io.landfall.engine.draft;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.engine.draft.TextSample.Kind;
import io.landfall.engine.draft.TextSample.Row;
import io.landfall.format.source.UnreadableFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Detects how a delimited text is written, from its first records. */
final class DialectDetector {
    private static final String DELIMITERS = ",;\t|";
    private static final double LEAST_LIKELY = 0.3;
    private static final int MOST_SKIPPED = 1_000;
    private static final int LONGEST_SHOWN = 30;

    /** How the last line begins if it is no row, but has the totals of the others. */
    private static final Pattern TOTALS = Pattern.compile(
            "[\\s\",;|]*(grand total|totals?|sum|итого|всего|сумма|gesamt|summe)(?=[\\s\",;|:])",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private static final Pattern YEAR = Pattern.compile("(19|20)\\d\\d");
    private static final Pattern COMMA = Pattern.compile("[-+]?\\d+,\\d+");
    private static final Pattern COMMA_OR_GROUP = Pattern.compile("[-+]?[1-9]\\d{0,2},\\d{3}");
    private static final Pattern POINT = Pattern.compile("[-+]?\\d*\\.\\d+");
    private static final Pattern SPACES = Pattern.compile("[ \\u00A0\\u202F]");
    private static final Pattern SPACED = Pattern.compile("[-+]?\\d{1,3}([ \\u00A0\\u202F]\\d{3})+([.,]\\d+)?");
    private static final Pattern COMMA_GROUPS =
            Pattern.compile("[-+]?\\d{1,3}(,\\d{3})+\\.\\d+|[-+]?\\d{1,3}(,\\d{3}){2,}");
    private static final Pattern POINT_GROUPS =
            Pattern.compile("[-+]?\\d{1,3}(\\.\\d{3})+,\\d+|[-+]?\\d{1,3}(\\.\\d{3}){2,}");

    private final TextSample sample;
    private final Questions questions;
    private final int first;

    private DialectDetector(TextSample sample, Questions questions) {
        this.sample = sample;
        this.questions = questions;
        this.first = firstRegular(sample);
    }

    /**
     * A dialect and the names in its header.
     *
     * @param names a name for each field, empty where the file has none
     */
    record Detected(CsvDialect dialect, List<String> names) {

        /** The same, but if the last line of a text has the totals of the others, it is no row. */
        Detected withTotals(String text) {
            String whole = text.stripTrailing();
            String last = whole.substring(Math.max(whole.lastIndexOf('\n'), whole.lastIndexOf('\r')) + 1);
            Matcher totals = TOTALS.matcher(last);
            if (last.length() == whole.length() || !totals.lookingAt()) {
                return this;
            }
            return new Detected(dialect.around(dialect.header(), Optional.of(new Trailer(totals.group(), 0))), names);
        }
    }

    /**
     * Detects the dialect.
     *
     * @param text the beginning of the file, with whole records only
     */
    static Detected detect(String text, String charset, Questions questions) throws UnreadableFileException {
        TextSample best = TextSample.of(text, DELIMITERS.charAt(0));
        for (char delimiter : DELIMITERS.substring(1).toCharArray()) {
            TextSample other = TextSample.of(text, delimiter);
            best = other.likelihood(DELIMITERS) > best.likelihood(DELIMITERS) ? other : best;
        }
        if (best.rows().isEmpty()) {
            throw new UnreadableFileException("empty", Message.of("draft.no-rows"));
        }
        if (best.likelihood(DELIMITERS) < LEAST_LIKELY) {
            best = TextSample.of(text, '\u0001'); // one column
        }
        return new DialectDetector(best, questions).detect(charset);
    }

    /** Finds the header in the first rows of a sheet, whose numbers and times have types. */
    static Detected detect(TextSample sheet, Questions questions) throws UnreadableFileException {
        if (sheet.rows().isEmpty()) {
            throw new UnreadableFileException("empty", Message.of("draft.no-rows"));
        }
        DialectDetector detector = new DialectDetector(sheet, questions);
        Row top = sheet.rows().get(detector.first);
        boolean header = detector.hasHeader(top);
        CsvDialect dialect = CsvDialect.DEFAULT.around(
                new HeaderLayout(
                        header, Math.min(top.line() - 1, MOST_SKIPPED), header && detector.hasUnits(), List.of()),
                Optional.empty());
        return new Detected(dialect, header ? top.cells() : Collections.nCopies(sheet.width(), ""));
    }

    /** Index of the first record that looks like the ones after it. Titles above a table leave most cells empty. */
    private static int firstRegular(TextSample sample) {
        List<Row> rows = sample.rows();
        return IntStream.range(0, rows.size())
                .filter(i -> rows.get(i).cells().size() == sample.width())
                .filter(i -> 2
                                * rows.get(i).cells().stream()
                                        .filter(cell -> !cell.isEmpty())
                                        .count()
                        > sample.width())
                .findFirst()
                .orElse(0);
    }

    private Detected detect(String charset) {
        Row top = sample.rows().get(first);
        boolean header = hasHeader(top);
        boolean units = header && hasUnits();
        char decimal = decimalSeparator();
        char delimiter = sample.delimiter() == '\u0001' ? ',' : sample.delimiter();
        CsvDialect dialect = new CsvDialect(
                charset,
                delimiter,
                '"',
                CsvDialect.NONE,
                CsvDialect.NONE,
                new HeaderLayout(header, Math.min(top.line() - 1, MOST_SKIPPED), units, List.of()),
                decimal,
                thousandsSeparator(decimal),
                List.of(),
                Optional.empty());
        return new Detected(dialect, header ? top.cells() : Collections.nCopies(sample.width(), ""));
    }

    private boolean hasHeader(Row top) {
        int texts = 0;
        int typed = 0;
        for (int column = 0; column < sample.width(); column++) {
            Kind kind = TextSample.kind(top.cells().get(column));
            if (kind != Kind.EMPTY && sample.isTyped(column, first + 1)) {
                typed++;
                texts += kind == Kind.TEXT
                                || YEAR.matcher(top.cells().get(column)).matches()
                        ? 1
                        : 0;
            }
        }
        if (typed > 0) {
            return 2 * texts >= typed;
        }
        String shown = UntrustedText.line(String.join(", ", top.cells()), 2 * LONGEST_SHOWN);
        boolean distinct = new HashSet<>(top.cells()).size() == top.cells().size();
        return questions.choose(
                        Message.of("draft.header").with("line", shown),
                        List.of(Message.of("draft.header.yes"), Message.of("draft.header.no")),
                        distinct && !recurs(top) ? 0 : 1)
                == 0;
    }

    private boolean recurs(Row top) {
        return sample.rows().stream()
                .skip(first + 1L)
                .anyMatch(row -> IntStream.range(0, Math.min(row.cells().size(), sample.width()))
                        .anyMatch(column -> !top.cells().get(column).isEmpty()
                                && top.cells().get(column).equals(row.cells().get(column))));
    }

    /** Whether the record after the header has texts where all others have numbers. */
    private boolean hasUnits() {
        if (sample.rows().size() < first + 3) {
            return false;
        }
        List<String> cells = sample.rows().get(first + 1).cells();
        List<Kind> kinds = IntStream.range(0, Math.min(cells.size(), sample.width()))
                .filter(column -> sample.isTyped(column, first + 2))
                .mapToObj(column -> TextSample.kind(cells.get(column)))
                .toList();
        return kinds.contains(Kind.TEXT) && !kinds.contains(Kind.NUMBER) && !kinds.contains(Kind.TIME);
    }

    private List<String> numbers() {
        List<String> numbers = new ArrayList<>();
        for (Row row : sample.rows().subList(first, sample.rows().size())) {
            row.cells().stream()
                    .filter(cell -> TextSample.kind(cell) == Kind.NUMBER)
                    .forEach(numbers::add);
        }
        return numbers;
    }

    private static long count(List<String> numbers, Pattern pattern) {
        return numbers.stream()
                .filter(number -> pattern.matcher(number).matches())
                .count();
    }

    private char decimalSeparator() {
        List<String> numbers = numbers().stream()
                .map(number -> SPACES.matcher(number).replaceAll(""))
                .toList();
        long commas = count(numbers, COMMA);
        if (count(numbers, POINT_GROUPS) > count(numbers, COMMA_GROUPS)) {
            return ',';
        }
        if (commas == 0 || commas <= count(numbers, POINT) || count(numbers, COMMA_GROUPS) > 0) {
            return '.';
        }
        if (count(numbers, COMMA_OR_GROUP) < commas) {
            return ',';
        }
        String example = numbers.stream()
                .filter(number -> COMMA.matcher(number).matches())
                .findFirst()
                .orElse("1,234");
        boolean fraction = questions.choose(
                        Message.of("draft.comma").with("example", example),
                        List.of(Message.of("draft.comma.decimal"), Message.of("draft.comma.thousands")),
                        sample.delimiter() == ',' ? 1 : 0)
                == 0;
        return fraction ? ',' : '.';
    }

    private char thousandsSeparator(char decimal) {
        List<String> numbers = numbers();
        Optional<String> spaced = numbers.stream()
                .filter(number -> SPACED.matcher(number).matches())
                .findFirst();
        if (spaced.isPresent()) {
            return spaced.get()
                    .chars()
                    .mapToObj(each -> (char) each)
                    .filter(each -> each == ' ' || each == '\u00A0' || each == '\u202F')
                    .findFirst()
                    .orElse(' ');
        }
        if (decimal == ',') {
            return count(numbers, POINT_GROUPS) > 0 ? '.' : CsvDialect.NONE;
        }
        return count(numbers, COMMA_GROUPS) > 0 || count(numbers, COMMA) > count(numbers, POINT)
                ? ','
                : CsvDialect.NONE;
    }
}
