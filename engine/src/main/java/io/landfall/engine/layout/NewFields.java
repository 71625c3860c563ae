package io.landfall.engine.layout;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules.UnexpectedColumns;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.internal.policy.DoubtPolicy;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.HeaderKey;
import io.landfall.engine.value.SpelledValue;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.engine.value.WrittenNumber;
import io.landfall.engine.value.WrittenTime;
import io.landfall.format.record.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The fields of a table that become columns of its contract. No one has asked for them, so they must reject no row: one is text
 * unless all of its values are numbers, or all are dates. The type widens from there like any other.
 */
final class NewFields {
    /** PostgreSQL has room for 1,600 columns. Further ones stay in the raw copy. */
    private static final int MAX_COLUMNS = 1_000;

    private static final Pattern CODE = Pattern.compile("0\\d.*|\\+.*|.*\\d{13}.*|.*[eE].*");
    private static final Pattern LONG_OR_PADDED = Pattern.compile("0\\d+|\\d{16,}");

    private final List<Candidate> fields;

    private static final class Candidate {
        final int field;
        final String header;
        final boolean isOfRun;
        String type = "";

        Candidate(int field, String header, boolean isOfRun) {
            this.isOfRun = isOfRun;
            this.field = field;
            this.header = header;
            this.type = Vocabulary.occursIn(Meaning.CODE, header) ? "string" : "";
        }

        void add(Row row) {
            if (!type.equals("string") && CellKind.of(row, field) != CellKind.EMPTY) {
                String own = isOfRun && isReading(row.text(field)) ? "number" : typeOf(row.text(field));
                boolean areNumbers = isNumber(own) && isNumber(type);
                type = type.isEmpty() || type.equals(own) ? own : areNumbers ? "decimal(18,2)" : "string";
            }
        }
    }

    /** Takes the numbers of the unknown fields. Those without a header of their own stay unknown. */
    NewFields(DatasetContract contract, List<String> names, List<Integer> unknown) {
        boolean grows = DoubtPolicy.of(contract).grows()
                && contract.fileRules().unexpected() == UnexpectedColumns.WARN
                && contract.reading().unpivot().isEmpty()
                && !unknown.isEmpty()
                && contract.columns().size() + unknown.size() <= MAX_COLUMNS;
        Map<String, Long> uses =
                grows ? names.stream().collect(Collectors.groupingBy(HeaderKey::of, Collectors.counting())) : Map.of();
        boolean isOfRun = grows && Recording.of(contract).isPresent();
        this.fields = unknown.stream()
                .filter(field -> uses.getOrDefault(HeaderKey.of(names.get(field)), 0L) == 1)
                .map(field -> new Candidate(field, names.get(field), isOfRun))
                .filter(field -> !field.header.isEmpty() && field.header.equals(HeaderKey.tidy(field.header)))
                .toList();
    }

    private static boolean isNumber(String type) {
        return type.equals("integer") || type.equals("number") || type.startsWith("decimal");
    }

    /** Channels are doubles, and may have signs and exponents. */
    private static boolean isReading(String text) {
        return !LONG_OR_PADDED.matcher(text).matches()
                && WrittenNumber.of(text)
                        .filter(number -> number.symbol().isEmpty())
                        .isPresent();
    }

    private static String typeOf(String text) {
        if (!text.equals(SpelledValue.unwrapped(text))) {
            return "string";
        }
        Optional<WrittenNumber> number = WrittenNumber.of(text);
        if (number.isPresent()) {
            return !number.get().symbol().isEmpty() || CODE.matcher(text).matches()
                    ? "string"
                    : text.indexOf('.') >= 0 || text.indexOf(',') >= 0 ? "decimal(18,2)" : "integer";
        }
        return WrittenTime.of(text)
                .filter(time -> time.date().isPresent() && time.offset().isEmpty())
                .map(time -> time.clockPattern().isEmpty() ? "date" : "timestamp")
                .orElse("string");
    }

    void add(Row row) {
        for (Candidate field : fields) {
            field.add(row);
        }
    }

    /** Of a large file only head and tail were seen, which say nothing of the values between them. */
    void report(Decisions decisions, boolean sampled) {
        for (Candidate field : fields) {
            decisions.need(new Growth(
                    Growth.Kind.NEW_COLUMN,
                    field.header,
                    field.type.isEmpty() || (sampled && !isNumber(field.type)) ? "string" : field.type,
                    Message.NONE));
        }
    }
}
