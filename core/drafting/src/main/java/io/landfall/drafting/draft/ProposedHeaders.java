package io.landfall.drafting.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.internal.columns.HeaderTimeline.Spelling;
import io.landfall.contract.message.Message;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.header.HeaderHistory.Field;
import io.landfall.reading.header.HeaderPeriods;
import io.landfall.reading.header.HeaderPeriods.Dated;
import io.landfall.reading.row.HeaderKey;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The headers of a draft's files against time, and the matches that a person makes among them. */
public final class ProposedHeaders {
    private ProposedHeaders() {}

    /**
     * Each header with the column that the draft's contract reads it into. Empty if all files have the same headers.
     *
     * @param undated gives a day for the name of a file whose path and rows have none
     */
    public static Optional<HeaderTimeline> timeline(ContractDraft draft, Function<String, LocalDate> undated) {
        List<Dated> files = draft.headers().stream()
                .map(file -> new Dated(file.date().orElseGet(() -> undated.apply(file.name())), false, file.fields()))
                .sorted(Comparator.comparing(Dated::day))
                .toList();
        Map<List<String>, List<Field>> layouts = new LinkedHashMap<>();
        files.forEach(file ->
                layouts.putIfAbsent(file.fields().stream().map(Field::header).toList(), file.fields()));
        List<Set<String>> keys = layouts.keySet().stream()
                .map(headers -> headers.stream()
                        .filter(header -> !header.isBlank())
                        .map(HeaderKey::of)
                        .collect(Collectors.toSet()))
                .distinct()
                .toList();
        if (keys.size() < 2) {
            return Optional.empty();
        }
        HeaderPeriods periods = new HeaderPeriods(files);
        DatasetContract contract = draft.contract();
        ColumnNames names = new ColumnNames(contract);
        Map<String, Spelling> spellings = new LinkedHashMap<>();
        layouts.forEach((headers, fields) -> {
            int[] columns = names.match(headers);
            for (int field = 0; field < columns.length; field++) {
                String header = headers.get(field);
                if (!header.isBlank() && !spellings.containsKey(header)) {
                    String key = HeaderKey.of(header);
                    Optional<Column> column = Optional.of(columns[field])
                            .filter(index -> index >= 0)
                            .map(contract.columns()::get);
                    // A column that is found by its position takes no aliases.
                    boolean isOpen =
                            column.filter(found -> found.position() == 0).isPresent()
                                    && !keys.stream().allMatch(layout -> layout.contains(key));
                    spellings.put(
                            header,
                            periods.spelling(
                                    fields.get(field),
                                    column.map(Column::name).orElse(ColumnChoices.LEAVE_OUT),
                                    isOpen));
                }
            }
        });
        return Optional.of(new HeaderTimeline(periods.periods(), List.copyOf(spellings.values()), "", "", ""));
    }

    /**
     * The {@code Questions.matches} for all open headers: as chosen, or else as shown. They name no columns, since those of the next
     * draft may have other names.
     *
     * @throws InvalidEditException if a header or column is not among the open ones, or a file would have a column twice
     */
    public static Map<String, String> matches(List<Spelling> shown, ColumnChoices chosen) {
        List<Spelling> open = shown.stream().filter(Spelling::open).toList();
        Map<String, String> changed = new HashMap<>();
        for (ColumnChoices.Header choice : chosen.headers()) {
            Spelling spelling = open.stream()
                    .filter(each -> each.header().equals(choice.header()))
                    .findFirst()
                    .orElseThrow(() -> refusal(choice.header()));
            String key = HeaderKey.of(choice.header());
            if (choice.column().equals(ColumnChoices.ADD)) {
                changed.put(key, ColumnChoices.ADD + key);
            } else if (open.stream().noneMatch(each -> each.column().equals(choice.column()))) {
                throw refusal(choice.header());
            } else if (!choice.column().equals(spelling.column())) {
                changed.put(key, choice.column());
            }
        }
        Map<String, List<Spelling>> columns = open.stream()
                .collect(Collectors.groupingBy(
                        each -> changed.getOrDefault(HeaderKey.of(each.header()), each.column())));
        Map<String, String> matches = new HashMap<>();
        for (List<Spelling> column : columns.values()) {
            for (Spelling spelling : column) {
                String key = HeaderKey.of(spelling.header());
                if (changed.containsKey(key)
                        && column.stream().filter(spelling::meets).count() > 1) {
                    throw refusal(spelling.header());
                }
                matches.put(key, HeaderKey.of(column.get(0).header()));
            }
        }
        return matches;
    }

    private static InvalidEditException refusal(String header) {
        return new InvalidEditException(Message.of("draft.no-match").with("header", Decisions.shown(header)));
    }
}
