package io.landfall.cli.combine.generated;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.cli.combine.generated.GeneratedForms.Place;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/**
 * Generated forms, and what {@code combine} made of them under a contract that it drafted from the first months.
 *
 * @param unanswered the result without any answer, in which each file that asks waits
 * @param recommended the result of the recommended answers
 * @param answered the result of the answers of a person who knows what happened; the same if the recommended ones were right
 */
record FormTrial(long seed, GeneratedForms forms, Result unanswered, Result recommended, Result answered) {
    private static final int MAX_PROMPTS = 10;

    /** @param wrong the totals that differ from the true ones */
    record Result(JsonNode json, List<String> wrong) {
        /** Each text begins with the names of its files. */
        boolean isGreen(String file) {
            return Stream.of("warnings", "waiting", "refused")
                    .flatMap(key -> json.path(key).valueStream())
                    .noneMatch(text -> text.asText().split(": ", -1)[0].contains(file));
        }
    }

    static FormTrial run(long seed, Path root) throws IOException {
        GeneratedForms forms = new GeneratedForms(seed);
        Path folder = root.resolve(Long.toString(seed)).resolve("forms");
        String contract = "forms.odcs.yaml";
        forms.writeTo(folder, 1, GeneratedForms.LAST_MONTH - 1);
        Combined drafted = Combined.withYes(folder, List.of("--save-contract", contract));
        if (!drafted.hasResult()) {
            throw new AssertionError(seed + ": " + drafted.failure());
        }
        forms.writeTo(folder, GeneratedForms.LAST_MONTH, GeneratedForms.LAST_MONTH);
        Result recommended =
                combine(forms, folder, List.of("--contract", contract, "--yes"), new Person(forms.change, 0));
        if (recommended.json().path("questions").isEmpty()) {
            return new FormTrial(seed, forms, recommended, recommended, recommended);
        }
        Result unanswered = combine(forms, folder, List.of("--contract", contract), new Person(forms.change, 0));
        Result answered = recommended.wrong().isEmpty()
                ? recommended
                : combine(forms, folder, List.of("--contract", contract), new Person(forms.change, MAX_PROMPTS));
        return new FormTrial(seed, forms, unanswered, recommended, answered);
    }

    private static Result combine(GeneratedForms forms, Path folder, List<String> options, Person person)
            throws IOException {
        Combined combined = Combined.toWorkbook(folder, options, person, person.screen);
        if (!combined.hasResult()) {
            throw new AssertionError(folder + ": " + combined.failure());
        }
        Map<Place, BigDecimal> expected = forms.totals();
        Map<Place, BigDecimal> shown = totals(folder.resolveSibling("forms.xlsx"));
        Set<Place> places = new HashSet<>(expected.keySet());
        places.addAll(shown.keySet());
        List<String> wrong = new ArrayList<>();
        for (Place place : places) {
            BigDecimal right = expected.getOrDefault(place, BigDecimal.ZERO);
            if (right.compareTo(shown.getOrDefault(place, BigDecimal.ZERO)) != 0) {
                wrong.add(place + " is " + shown.get(place) + ", not " + right);
            }
        }
        return new Result(combined.json(), wrong.stream().sorted().toList());
    }

    /** Reads the grids of the sheet "Totals". Lines lose their codes, and headers their units. */
    private static Map<Place, BigDecimal> totals(Path workbook) throws IOException {
        Map<Place, BigDecimal> totals = new HashMap<>();
        try (InputStream in = OfficeSchemas.valid(workbook);
                XSSFWorkbook book = new XSSFWorkbook(in)) {
            List<String> headers = new ArrayList<>();
            for (Row row : book.getSheet("Totals")) {
                String first = words(row, 0);
                if (first.equals("Statement")) {
                    break;
                }
                boolean isHeader = first.matches(GeneratedForms.ALL_MONTHS + "|\\d{4}-\\d\\d");
                if (isHeader) {
                    headers.clear();
                }
                for (int i = 0; i < row.getLastCellNum(); i++) {
                    if (isHeader) {
                        headers.add(words(row, i));
                    } else if (i < headers.size()
                            && row.getCell(i) != null
                            && row.getCell(i).getCellType() == CellType.NUMERIC) {
                        totals.merge(
                                new Place(headers.get(0), first, headers.get(i)),
                                BigDecimal.valueOf(row.getCell(i).getNumericCellValue()),
                                BigDecimal::add);
                    }
                }
            }
        }
        return totals;
    }

    private static String words(Row row, int column) {
        return row.getCell(column, Row.MissingCellPolicy.CREATE_NULL_AS_BLANK)
                .toString()
                .replaceFirst(", (\\d+|руб\\.?)$", "");
    }

    boolean isWrongAndGreen() {
        String file = forms.fileName(forms.changed);
        return Stream.of(unanswered, recommended, answered)
                .anyMatch(result -> !result.wrong().isEmpty() && result.isGreen(file));
    }

    /** No answer corrects a total that was typed over; the sender must. */
    boolean staysWrong() {
        return !answered.wrong().isEmpty() && forms.change != FormChange.TYPE_OVER_SUM;
    }

    /** Whether a form that was filled in correctly is not green after the true answers. */
    boolean staysAmber() {
        return !answered.isGreen(forms.fileName(forms.changed))
                && forms.change != FormChange.TYPE_OVER_SUM
                && forms.change != FormChange.TYPE_OVER_RATIO;
    }

    List<String> unchanged() {
        return forms.sent.stream()
                .filter(form -> forms.change == FormChange.NONE || !form.equals(forms.changed))
                .map(forms::fileName)
                .toList();
    }

    /** The unchanged forms that ask or are not green. */
    long doubted() {
        return unchanged().stream().filter(file -> !unanswered.isGreen(file)).count();
    }

    String describe() {
        return String.join(
                " | ",
                seed + " " + forms.change + " " + forms.changed.layout + " " + forms.fileName(forms.changed),
                "recommended: " + describe(recommended),
                "answered: " + (answered.equals(recommended) ? "the same" : describe(answered)));
    }

    private static String describe(Result result) {
        return result.wrong().size() + " wrong "
                + result.wrong().stream().limit(2).toList()
                + Stream.of("questions", "answers", "warnings", "waiting", "refused")
                        .map(key -> key + " " + result.json().path(key))
                        .toList();
    }

    /** The keyboard of a person who knows the change. At any other question, they take the recommended answer. */
    private static final class Person extends InputStream {
        final ByteArrayOutputStream screen = new ByteArrayOutputStream();
        private final Pattern trueAnswer;
        private int answersLeft;

        Person(FormChange change, int maxAnswers) {
            answersLeft = maxAnswers;
            String words = switch (change) {
                case INSERT -> "for all senders";
                case RENAME -> "new name";
                case THOUSANDS -> "convert";
                default -> "Yes, it is|replace|as it is";
            };
            trueAnswer = Pattern.compile("(?im)^ *(\\d)\\) .*(?:" + words + ")");
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            if (--answersLeft < 0) {
                return -1;
            }
            Matcher choice = trueAnswer.matcher(screen.toString(StandardCharsets.UTF_8));
            screen.reset();
            byte[] line = ((choice.find() ? choice.group(1) : "") + "\n").getBytes(StandardCharsets.UTF_8);
            System.arraycopy(line, 0, buffer, offset, line.length);
            return line.length;
        }

        @Override
        public int read() {
            throw new UnsupportedOperationException("A person types whole lines");
        }
    }
}
