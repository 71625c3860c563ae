package io.landfall.reading.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Conversion;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.form.FormBook;
import io.landfall.reading.header.HeaderUnit;
import io.landfall.reading.header.TitleParameters;
import io.landfall.reading.question.TitleQuestions;
import io.landfall.reading.row.Frame;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The unit that the lines above a table name for its numbers.
 *
 * @param text as it is written
 * @param scale such as {@code thousand}; empty for ones
 * @param measure the code of a currency, or a measure such as {@code kg}; empty if only a scale is named
 */
public record TitleUnit(String text, String scale, String measure) {

    /** A unit stands at the start of a line, after a sign, or after "in". */
    private static final Pattern PHRASE =
            Pattern.compile("(?iu)[,;:()\\[\\]]|(?<!\\p{L})(?:" + String.join("|", Vocabulary.of(Meaning.IN)) + ")\\s");

    private static final Pattern WORD = Pattern.compile("['’]000s?|\\p{L}+|\\d+|[%\\p{Sc}]");

    /** The first unit in some lines; one with a scale wins. */
    static Optional<TitleUnit> in(Collection<String> titles) {
        return titles.stream()
                .flatMap(PHRASE::splitAsStream)
                .flatMap(phrase -> of(phrase.strip()).stream())
                .min(Comparator.comparing(unit -> unit.scale().isEmpty()));
    }

    /** The unit that most of some tables have, by their titles. One without a unit counts against a scale. */
    public static Optional<TitleUnit> usual(List<Collection<String>> titles) {
        List<TitleUnit> units =
                titles.stream().flatMap(lines -> in(lines).stream()).toList();
        return units.stream()
                .distinct()
                .min(Comparator.comparingLong(
                        unit -> units.stream().filter(unit::differsFrom).count()))
                .filter(unit -> unit.scale().isEmpty() || 2 * units.size() >= titles.size());
    }

    /** Only a scale or a percent may have further words: "Euro Trade" and "Thousand Oaks" are names. */
    private static Optional<TitleUnit> of(String phrase) {
        String scale = "";
        String measure = "";
        int end = 0;
        for (Matcher words = WORD.matcher(phrase); words.find(); end = words.end()) {
            String word = words.group();
            if (!Vocabulary.scale(word).isEmpty()) {
                scale = Vocabulary.scale(word);
            } else if (!Vocabulary.measure(word).isEmpty() && measure.isEmpty()) {
                measure = Vocabulary.measure(word);
            } else if (scale.isEmpty() || !Vocabulary.is(Meaning.OF, word)) {
                boolean isName = Character.isUpperCase(word.charAt(0)) || Character.isDigit(word.charAt(0));
                if (scale.isEmpty() ? !measure.equals("%") || isName : measure.isEmpty() && isName) {
                    return Optional.empty();
                }
                break;
            }
        }
        return end == 0 ? Optional.empty() : Optional.of(new TitleUnit(phrase.substring(0, end), scale, measure));
    }

    /** The unit above a table. A currency says nothing if the rows name their own. */
    static Optional<TitleUnit> above(Frame frame) {
        return in(TitleParameters.of(frame.titles()).values())
                .filter(unit -> !unit.scale().isEmpty()
                        || frame.below().stream()
                                .limit(3)
                                .flatMap(row -> row.texts().stream())
                                .noneMatch(cell -> Vocabulary.measure(cell).equals(unit.measure())));
    }

    /** The unit that the title sheets of a form name. It holds for the sections that name none. */
    public static Optional<TitleUnit> onCover(FormBook form) {
        return in(form.covers().stream()
                .flatMap(rows -> TitleParameters.of(rows).values().stream())
                .toList());
    }

    /** That of {@code landfall.titleUnit}. */
    static Optional<TitleUnit> declared(DatasetContract contract) {
        return in(contract.reading().titleUnit().stream().toList());
    }

    /** Whether numbers in both units can't be added. */
    boolean differsFrom(TitleUnit other) {
        return !scale.equals(other.scale) || hasOtherMeasure(other);
    }

    private boolean hasOtherMeasure(TitleUnit other) {
        return !measure.isEmpty() && !other.measure.isEmpty() && !measure.equals(other.measure);
    }

    /** How its numbers become those of another unit; empty unless only their scales differ. */
    Optional<Conversion> to(TitleUnit other) {
        return hasOtherMeasure(other) || scale.equals(other.scale)
                ? Optional.empty()
                : Optional.of(new HeaderUnit("", text).scaledTo(new HeaderUnit("", other.text)));
    }

    /** Asks if a table has another unit than the contract, or a scale of which the contract knows nothing. */
    static void check(TitleUnit unit, Terms terms) throws UnreadableFileException {
        Optional<TitleUnit> declared = declared(terms.contract());
        if (declared.map(unit::differsFrom)
                .orElseGet(() -> terms.decisions().readsStructure()
                        && !unit.isScaleOf(terms.contract().columns()))) {
            terms.decisions()
                    .confirms(TitleQuestions.unit(
                            unit.text(), unit.scale(), unit.measure(), declared.map(TitleUnit::text)));
        }
    }

    private boolean isScaleOf(List<Column> columns) {
        return scale.isEmpty()
                || columns.stream()
                        .flatMap(column ->
                                in(List.of(column.source(), column.unit().orElse(""))).stream())
                        .anyMatch(unit -> unit.scale().equals(scale));
    }
}
