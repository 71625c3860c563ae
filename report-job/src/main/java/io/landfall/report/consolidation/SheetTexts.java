package io.landfall.report.consolidation;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellAddress;

/**
 * The texts of each sheet of a report. Where the title has no place for the sender, the period or the unit, they are added to it.
 *
 * @param unit that of the senders' forms
 */
record SheetTexts(
        Design design, DatasetContract contract, Optional<Days> days, Optional<String> unit, String language) {

    /** A "Branch manager" does not sign for all branches. */
    Map<CellAddress, String> ofAll() {
        NavigableMap<CellAddress, String> texts = new TreeMap<>(design.texts());
        List<String> ofOne = Stream.concat(
                        Stream.of(FormTitle.SENDER),
                        contract.senders().all().stream()
                                .flatMap(sender -> sender.mark().stream())
                                .flatMap(mark -> Stream.ofNullable(
                                        contract.reading().fromTitle().get(mark.column())))
                                .map(place -> (place.after() + place.before())
                                        .toLowerCase(Locale.ROOT)
                                        .replaceFirst("[аеиоя:]+$", ""))
                                .filter(stem -> stem.length() > 2))
                .toList();
        if (!design.isUploaded()) {
            Sheets.rows(texts, design.blocks().isEmpty() ? design.signature() : design.footer(), Sheets.MAX_ROWS)
                    .keySet()
                    .removeIf(at -> !isParticular(at.getRow())
                            && ofOne.stream()
                                    .anyMatch(Sheets.row(design.texts(), at.getRow())
                                            .toLowerCase(Locale.ROOT)::contains));
        }
        return filled(texts, Message.of("consolidated.all").in(language), false);
    }

    /** A title page may name the sender below words such as "approved", where no one signs. */
    private boolean isParticular(int row) {
        return design.blocks().isEmpty() && !FormTitle.isSignature(Sheets.row(design.texts(), row));
    }

    Map<CellAddress, String> of(String sender) {
        return filled(new TreeMap<>(design.texts()), sender, true);
    }

    private Map<CellAddress, String> filled(NavigableMap<CellAddress, String> texts, String sender, boolean needsName) {
        Collection<String> title = Sheets.rows(texts, 0, design.header()).values();
        List<String> lacking = new ArrayList<>();
        if (needsName && title.stream().noneMatch(text -> text.contains(FormTitle.SENDER))) {
            lacking.add(FormTitle.SENDER);
        }
        if (days.isPresent() && title.stream().noneMatch(text -> PeriodText.isIn(PeriodText.masked(text, false)))) {
            lacking.add(period(days.get()));
        }
        unit.filter(any -> FormTitle.unit(title).isEmpty()).ifPresent(lacking::add);
        if (!lacking.isEmpty()) {
            texts.merge(subtitle(texts), String.join(", ", lacking), (own, added) -> own + " (" + added + ")");
        }
        Message period = days.map(PeriodText::of).orElse(Message.text("______"));
        texts.replaceAll((at, text) -> PeriodText.filled(text, period, language).replace(FormTitle.SENDER, sender));
        return texts;
    }

    /** Forms that are dated by a day, and have only balances or the year to date, do not cover the days between them. */
    private String period(Days all) {
        TotalRules rules = TotalRules.of(contract);
        boolean isOfOneDay = rules.form().filter(form -> form.months() == 0).isPresent()
                && rules.measures().stream().allMatch(rules::takesOneTime);
        return isOfOneDay
                ? Message.of("consolidated.as-of").with("day", all.last()).in(language)
                : PeriodText.FOR_PERIOD;
    }

    /** The last free row between the heading and the table, or else the first text. */
    private CellAddress subtitle(NavigableMap<CellAddress, String> texts) {
        int column =
                texts.keySet().stream().mapToInt(CellAddress::getColumn).min().orElse(0);
        return IntStream.range(texts.firstKey().getRow(), design.header())
                .filter(row -> Sheets.row(texts, row).isEmpty())
                .mapToObj(row -> new CellAddress(row, column))
                .filter(at -> design.grid().merged().stream().noneMatch(merged -> merged.isInRange(at)))
                .reduce((upper, lower) -> lower)
                .orElse(texts.firstKey());
    }
}
