package io.landfall.totals.figure;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.words.WordLists;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The scale and the currency that a text names. Each is a key that all its spellings share, or empty. */
public record StatedUnit(String text, String scale, String currency) {
    private static final Map<String, String> SCALES = WordLists.synonyms("scales");
    private static final Map<String, String> CURRENCIES = WordLists.synonyms("currencies");
    private static final Map<String, String> MEASURES = WordLists.synonyms("measures");

    private static final Pattern WORD = Pattern.compile("(?<![\\p{L}\\d])(\\p{L}+\\$?|\\p{Sc})");

    /** As in {@code €000s} and {@code kEUR}. */
    private static final Pattern THOUSANDS = Pattern.compile("(?<![\\p{L}\\d])(000s?|[tk](?=eur\\b))");

    private static StatedUnit read(String text) {
        String spelled = THOUSANDS.matcher(WordLists.lower(text)).replaceAll(" thousand ");
        List<String> words =
                WORD.matcher(spelled).results().map(MatchResult::group).toList();
        return new StatedUnit(
                text,
                words.stream()
                        .filter(SCALES::containsKey)
                        .findFirst()
                        .map(SCALES::get)
                        .orElse(""),
                words.stream()
                        .map(word -> CURRENCIES.getOrDefault(word, MEASURES.getOrDefault(word, "")))
                        .filter(CURRENCIES::containsValue)
                        .findFirst()
                        .orElse(""));
    }

    /** Empty if a head names neither. */
    public static Optional<StatedUnit> in(String head) {
        return Optional.of(read(head)).filter(unit -> !unit.isPlain());
    }

    /** That of a column, or else that above its table. */
    public static Optional<StatedUnit> of(DatasetContract contract, String column) {
        Optional<StatedUnit> above = contract.reading().titleUnit().map(StatedUnit::read);
        return in(contract.columns().get(contract.indexOf(column)).titleWithUnit())
                .map(unit -> unit.currency.isEmpty() && above.isPresent()
                        ? new StatedUnit(unit.text, unit.scale, above.get().currency)
                        : unit)
                .or(() -> above);
    }

    /** One of some units that it differs from. Without any, it stands among the numbers of a dataset, and must be like one of these. */
    Optional<StatedUnit> rival(List<StatedUnit> beside, DatasetContract among) {
        if (!beside.isEmpty()) {
            return beside.stream().filter(this::differsFrom).findFirst();
        }
        List<StatedUnit> all = OverviewColumns.numbers(among.columns()).stream()
                .flatMap(column -> of(among, column.name()).stream())
                .toList();
        return all.stream().findFirst().filter(any -> all.stream().allMatch(this::differsFrom));
    }

    private boolean isPlain() {
        return scale.isEmpty() && currency.isEmpty();
    }

    /** Money may stand beside a plain quantity, as in thousands of euros for a tonne. */
    public boolean differsFrom(StatedUnit other) {
        if (currency.isEmpty() != other.currency.isEmpty()) {
            return !isPlain() && !other.isPlain() && !scale.equals(other.scale);
        }
        return !scale.equals(other.scale) || !currency.equals(other.currency);
    }
}
