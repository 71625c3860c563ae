package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.schedule.ExpectedFiles;
import io.landfall.contract.text.Glob;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses {@code slaProperties}. Entries that say nothing of files are not checked. */
final class DeliveryRulesParser {
    private static final JsonPointer LIST = JsonPointer.compile("/slaProperties");
    private static final String TIME = "timeOfAvailability";
    private static final String FREQUENCY = "frequency";
    private static final String LATENCY = "latency";
    private static final String FILES = "landfall.files";
    private static final String LARGEST = "landfall.largestFile";
    private static final Set<String> OURS = Set.of(FILES, LARGEST);

    private final ContractDocument document;
    private final ContractProblems problems;
    private final Map<String, JsonPointer> single = new HashMap<>();
    private final List<JsonPointer> files = new ArrayList<>();

    private DeliveryRulesParser(ContractDocument document, ContractProblems problems) {
        this.document = document;
        this.problems = problems;
        for (int i = 0; i < document.at(LIST).size(); i++) {
            JsonPointer entry = LIST.appendIndex(i);
            String property = document.text(entry.appendProperty("property")).orElse("");
            if (property.equals(FILES)) {
                files.add(entry);
            } else if (property.startsWith("landfall") && !OURS.contains(property)) {
                problems.value(
                        entry.appendProperty("property"),
                        MessageExcerpt.quoted(property) + " is not a property that Landfall supports here"
                                + NearestName.hint(property, OURS));
            } else if (single.put(property, entry) != null
                    && List.of(TIME, FREQUENCY, LATENCY, LARGEST).contains(property)) {
                problems.value(entry.appendProperty("property"), property + " is declared twice; keep one");
            }
        }
    }

    /** The files that are expected; empty if the contract does not say by when. */
    static Optional<DeliveryRules> read(ContractDocument document, ContractProblems problems) {
        return new DeliveryRulesParser(document, problems).rules();
    }

    /** The largest size that files should have. */
    static Optional<Long> largestFile(ContractDocument document) {
        for (int i = 0; i < document.at(LIST).size(); i++) {
            JsonPointer entry = LIST.appendIndex(i);
            if (document.text(entry.appendProperty("property")).equals(Optional.of(LARGEST))) {
                return KeepRulesParser.bytes(document, entry.appendProperty("value"));
            }
        }
        return Optional.empty();
    }

    /** Reports the entries of a valid contract that have no effect. */
    static void reportUnchecked(ContractDocument document, ContractProblems found) {
        boolean hasTime = new DeliveryRulesParser(document, found).single.containsKey(TIME);
        for (int i = 0; i < document.at(LIST).size(); i++) {
            JsonPointer entry = LIST.appendIndex(i);
            String property = document.at(entry).path("property").asText();
            String unchecked = MessageExcerpt.quoted(property) + " is not checked";
            if (OURS.contains(property)) {
                continue;
            }
            if (!List.of(TIME, FREQUENCY, LATENCY).contains(property)) {
                found.value(entry, unchecked + "; Landfall checks " + TIME + ", with frequency and latency");
            } else if (!hasTime) {
                found.value(entry, unchecked + " without " + TIME + "; add that, such as 09:00 Europe/Moscow");
            } else if (document.at(entry).has("element") || document.at(entry).has("valueExt")) {
                found.value(
                        entry, unchecked + " for an element or a valueExt; its value applies to the arrival of files");
            }
        }
    }

    private Optional<DeliveryRules> rules() {
        JsonPointer time = single.get(TIME);
        if (time == null) {
            if (!files.isEmpty()) {
                problems.value(
                        files.get(0),
                        "needs " + TIME + " beside it: by when the files must be there, such as 09:00 Europe/Moscow");
            }
            return Optional.empty();
        }
        List<ExpectedFiles> expected = files.stream().map(this::files).toList();
        String text = document.scalar(time.appendProperty("value")).orElse("");
        try {
            return Optional.of(DeliveryRules.of(
                    every(), latency(), text, expected.isEmpty() ? List.of(ExpectedFiles.ANY) : expected));
        } catch (DateTimeException | IllegalArgumentException e) {
            problems.value(
                    time.appendProperty("value"),
                    MessageExcerpt.quoted(text)
                            + " must be a time of day with a time zone, such as 09:00 Europe/Moscow");
            return Optional.empty();
        }
    }

    private ChronoUnit every() {
        JsonPointer entry = single.get(FREQUENCY);
        if (entry == null) {
            return ChronoUnit.DAYS;
        }
        String unit = document.text(entry.appendProperty("unit")).orElse("").toLowerCase(Locale.ROOT);
        if (!document.scalar(entry.appendProperty("value")).equals(Optional.of("1"))
                || !unit.matches("d|days?|w|weeks?|months?")) {
            problems.value(
                    entry, "must be one delivery a day, a week or a month: value 1 with the unit d, week or month");
        }
        return unit.startsWith("m") ? ChronoUnit.MONTHS : unit.startsWith("w") ? ChronoUnit.WEEKS : ChronoUnit.DAYS;
    }

    private int latency() {
        JsonPointer entry = single.get(LATENCY);
        if (entry == null) {
            return 1;
        }
        String days = document.scalar(entry.appendProperty("value")).orElse("");
        String unit = document.text(entry.appendProperty("unit")).orElse("");
        if (!days.matches("\\d|[12]\\d|3[01]") || !unit.matches("d|days?")) {
            problems.value(entry, "must be 0 to 31 days: value with the unit d");
            return 1;
        }
        return Integer.parseInt(days);
    }

    private ExpectedFiles files(JsonPointer entry) {
        ExpectedFiles files = new ExpectedFiles(
                document.scalar(entry.appendProperty("value")).orElse(""),
                Math.max(1, document.at(entry.appendProperty("valueExt")).asInt(1)),
                document.text(entry.appendProperty("description")).orElse(""));
        try {
            Glob.of(files.on(LocalDate.EPOCH));
        } catch (IllegalArgumentException | DateTimeException e) {
            problems.value(
                    entry.appendProperty("value"),
                    MessageExcerpt.quoted(files.name()) + " must be a name of files, such as moscow_{yyyy-MM-dd}*.csv");
        }
        return files;
    }
}
