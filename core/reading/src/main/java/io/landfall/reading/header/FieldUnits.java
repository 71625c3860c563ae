package io.landfall.reading.header;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.recording.Units;
import io.landfall.contract.reading.Conversion;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Spelling;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.HeaderQuestions;
import io.landfall.reading.question.ValueQuestions;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks about the fields of a table that have another unit than their columns. Their numbers can be converted. */
public final class FieldUnits {
    /** One word per a power of ten. A shorter word may be the symbol of a unit. */
    private static final Pattern RATE =
            Pattern.compile("(\\p{L}{4,})\\.? ?(?:/| per | je | pro | на ) ?(10[0., ]*\\p{L}.*)");

    private final DatasetContract contract;
    private final Frame frame;
    private final Decisions decisions;
    private final boolean isRun;
    private final Map<String, Conversion> conversions = new HashMap<>();
    private final Set<Integer> otherChannels = new HashSet<>();

    /** A field of a table that is a missing column in the unit {@code found}. */
    private record Offer(int column, int field, String found, String unit, Conversion conversion) {}

    FieldUnits(DatasetContract contract, Frame frame, Decisions decisions) {
        this.contract = contract;
        this.frame = frame;
        this.decisions = decisions;
        this.isRun = Recording.of(contract).isPresent();
    }

    /** Gives each missing column the unknown field that has its name and another unit, if a person wants that converted. */
    void match(List<Integer> missing, List<Integer> unknown, int[] columnOfField) throws UnreadableFileException {
        Map<String, List<Integer>> fields = unknown.stream()
                .collect(Collectors.groupingBy(
                        field -> HeaderUnit.of(frame.names().get(field)).key()));
        Map<List<Object>, List<Offer>> offers = new LinkedHashMap<>();
        Set<Integer> offered = new HashSet<>();
        for (int index : missing) {
            Column column = contract.columns().get(index);
            HeaderUnit own = HeaderUnit.of(column.source());
            String name =
                    !isRun || own.unit().equalsIgnoreCase(unitOf(column)) ? own.key() : HeaderKey.of(column.source());
            for (int field : fields.getOrDefault(name, List.of())) {
                HeaderUnit found = HeaderUnit.of(frame.names().get(field));
                Optional<Conversion> factor =
                        found.to(own).filter(any -> column.type().isNumber());
                if (!isRun && factor.isPresent() && offered.add(field)) {
                    Offer offer = new Offer(index, field, found.unit(), own.unit(), factor.get());
                    offers.computeIfAbsent(
                                    List.of(HeaderKey.of(found.unit()), HeaderKey.of(own.unit()), holdsResult(offer)),
                                    any -> new ArrayList<>())
                            .add(offer);
                    break;
                }
                if (isRun && columnOfField[field] < 0 && offers(column, found.unit(), false)) {
                    if (isConverted(column)) {
                        columnOfField[field] = index;
                        break;
                    }
                    otherChannels.add(field);
                }
            }
        }
        for (List<Offer> alike : offers.values()) {
            askInTable(alike, columnOfField);
        }
    }

    boolean isRun() {
        return isRun;
    }

    /** Whether {@link #match} was answered that a field is another channel. As a new name, it would be stored unconverted. */
    boolean isOtherChannel(int field) {
        return otherChannels.contains(field);
    }

    /** Compares the unit of a field, from the line of units or else from its header, with that of its column. */
    void check(int field, Column column) throws UnreadableFileException {
        String unit = frame.unit(field);
        if (isConverted(column)
                || offers(
                        column,
                        unit.isEmpty() ? FormulaNames.unitIn(frame.names().get(field)) : unit,
                        true)) {
            return;
        }
        if (!unit.isEmpty() && !isSame(column.unit().orElse(unit), unit)) {
            decisions.decide(ValueQuestions.unit(column, unit, isRewordedRate(column, unit)));
        }
    }

    /**
     * Whether a rate that has no total counts per the same number of something, and only calls what it counts by another word: "cases
     * / 1,000 people" and "patients / 1,000 people".
     */
    private boolean isRewordedRate(Column column, String found) {
        Matcher own = RATE.matcher(column.unit().orElse(""));
        Matcher other = RATE.matcher(found);
        return own.matches()
                && other.matches()
                && HeaderKey.of(own.group(2)).equals(HeaderKey.of(other.group(2)))
                && !contract.overview().sums().contains(column.name())
                && Stream.of(own.group(1), other.group(1))
                        .noneMatch(word -> Vocabulary.isUnit(word)
                                || !Vocabulary.scale(word).isEmpty()
                                || !Vocabulary.measure(word).isEmpty());
    }

    /** Asks whether to convert; false if that is not possible. Integers and decimals might not hold the result. */
    private boolean offers(Column column, String found, boolean isMatched) throws UnreadableFileException {
        Optional<Conversion> conversion = isRun && column.type() instanceof ColumnType.Float64
                ? Units.conversion(found, unitOf(column))
                : Optional.empty();
        if (conversion.isEmpty()) {
            return false;
        }
        Question question = ValueQuestions.conversion(
                column,
                found,
                unitOf(column),
                isMatched,
                conversion.get().offset().signum() == 0);
        String unconverted = question.choices().get(1).value();
        if (decisions.decide(question, unconverted).equals(ValueQuestions.CONVERT)) {
            conversions.put(column.name(), conversion.get());
        }
        return true;
    }

    /** Outside of recordings, all columns with the same two units share one question. */
    private void askInTable(List<Offer> alike, int[] columnOfField) throws UnreadableFileException {
        Offer first = alike.get(0);
        List<Column> columns = alike.stream()
                .map(offer -> contract.columns().get(offer.column()))
                .toList();
        Question question = holdsResult(first)
                ? ValueQuestions.conversionInTable(columns, first.found(), first.unit())
                : ValueQuestions.noConversion(columns, first.found(), first.unit());
        boolean converts = decisions.decide(question, HeaderQuestions.ABSENT).equals(ValueQuestions.CONVERT);
        for (Offer offer : alike) {
            if (converts) {
                conversions.put(contract.columns().get(offer.column()).name(), offer.conversion());
                columnOfField[offer.field()] = offer.column();
            } else {
                otherChannels.add(offer.field());
            }
        }
    }

    /** Integers and decimals take only what moves the decimal point to the right. */
    private boolean holdsResult(Offer offer) {
        return contract.columns().get(offer.column()).type() instanceof ColumnType.Float64
                || offer.conversion().places() > 0;
    }

    /** The unit in which files have a column. Where the contract changes its values, the declared one may be that of the result. */
    private String unitOf(Column column) {
        boolean isChanged =
                contract.preprocess().stream().anyMatch(step -> step.column().equals(column.name()))
                        || contract.sql()
                                .filter(sql -> !sql.text().isBlank()
                                        || sql.columns().stream()
                                                .anyMatch(term -> term.name().equals(column.name())))
                                .isPresent();
        String inHeader = FormulaNames.unitIn(column.source());
        return isChanged || !inHeader.isEmpty() ? inHeader : column.unit().orElse("");
    }

    /** Adds a conversion that a person has chosen for the unit of a title. */
    public void convert(Column column, Conversion conversion) {
        conversions.put(column.name(), conversion);
    }

    public boolean isConverted(Column column) {
        return conversions.containsKey(column.name());
    }

    private static boolean isSame(String declared, String found) {
        return HeaderKey.of(declared).equals(HeaderKey.of(found))
                || TimeBase.Elapsed.of("", declared)
                        .filter(time ->
                                TimeBase.Unit.of(found).map(time.unit()::equals).orElse(time.since1970()))
                        .isPresent();
    }

    /** The spellings of the table's columns, with the conversions that people have chosen. */
    public Map<String, Spelling> addedTo(Map<String, Spelling> spellings) {
        Map<String, Spelling> all = new HashMap<>(spellings);
        conversions.forEach((column, conversion) -> all.put(
                column,
                spellings
                        .getOrDefault(column, Spelling.of(List.of(), List.of()))
                        .with(conversion)));
        return all;
    }
}
