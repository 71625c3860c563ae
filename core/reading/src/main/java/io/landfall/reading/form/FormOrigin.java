package io.landfall.reading.form;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.sender.Senders;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.title.TitleColumns;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who has filled a form for which period, as far as that is known while it is read.
 *
 * @param month the last one of the period
 */
public record FormOrigin(Senders senders, Optional<String> sender, Optional<YearMonth> month) {
    private static final YearMonth LATEST = YearMonth.of(2099, 12);
    private static final int FIRST_YEAR = 1990;

    /** From the values of a table's title. The period may also be in the file's path. */
    public static FormOrigin of(Map<String, String> titles, Terms terms) {
        DatasetContract contract = terms.contract();
        Optional<String> sender = TitleColumns.ofSender(contract)
                .flatMap(column -> Optional.ofNullable(titles.get(column))
                        .map(text -> contract.senders()
                                .byMarks(List.of(column))
                                .apply(List.of(Optional.of(text)))
                                .orElse(text)));
        Optional<YearMonth> month = contract.overview()
                .time()
                .map(titles::get)
                .filter(date -> date.matches("\\d{4}-\\d\\d-.*"))
                .map(date -> YearMonth.parse(date.substring(0, "yyyy-mm".length())))
                .or(() -> Stream.iterate(LATEST, each -> each.getYear() >= FIRST_YEAR, each -> each.minusMonths(1))
                        .filter(each -> terms.decisions().surroundings().named().test(each.atDay(1)))
                        .findFirst());
        return new FormOrigin(contract.senders(), sender, month);
    }

    /** True also if the title names no sender. */
    boolean mayBeFrom(String name) {
        return sender.map(own -> senders.idOf(own).equals(senders.idOf(name))).orElse(true);
    }
}
