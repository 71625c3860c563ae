package io.landfall.bot.page.form;

import io.landfall.bot.page.campaign.Published;
import io.landfall.bot.page.campaign.Readings;
import io.landfall.bot.page.picture.RunLimits;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.PublishedFigures;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.RunDate;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.mark.FormExample;
import io.landfall.totals.mark.FormMark;
import io.landfall.totals.mark.MarkList;
import io.landfall.totals.mark.MarkParser;
import io.landfall.totals.mark.MarkValues;
import io.landfall.totals.mark.MarkWord;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The marks of a dataset with the values that they have for its {@link FormExample}. Rows come from PostgreSQL. */
public final class MarkSheet {

    /** A query has room for only so many; the further figures of a wide recording are listed without values. */
    private static final int MAX_FIGURES = 150;

    private static final int MAX_GROUPS = 8;

    private final Texts texts;
    private final MarkValues values;
    private final Map<MarkList.Topic, List<String>> topics = new EnumMap<>(MarkList.Topic.class);
    private final Map<String, FormMark> meanings = new LinkedHashMap<>();
    private final Map<String, String> calculated = new HashMap<>();
    private final Published<List<RunLimits.Judged>> published;

    /** Takes the files of the example, and the datasets that the reader may see. */
    MarkSheet(
            DatasetContract contract,
            List<DatasetContract> others,
            FormExample example,
            List<LedgerEntry> files,
            RowsDatabase database,
            Texts texts) {
        this.texts = texts;
        this.values = new MarkValues(contract, texts.language(), days(contract, example, files), files, this::limits);
        Map<String, String> parameters = new HashMap<>();
        files.forEach(file -> parameters.putAll(file.parameters()));
        MarkList list = new MarkList(contract, parameters, texts.language());
        MarkParser parser = new MarkParser(contract, others, any -> true);
        for (MarkList.Topic topic : MarkList.Topic.values()) {
            for (String mark : list.of(topic)) {
                parser.find(mark).ifPresent(meaning -> {
                    meanings.put(mark, meaning);
                    topics.computeIfAbsent(topic, any -> new ArrayList<>()).add(mark);
                });
            }
        }
        Optional<FileRef> run = example.run().map(version -> version.stored().file());
        this.published = Published.read(database, contract, run, texts, rows -> {
            FigureSource source = new PublishedFigures(rows.queries(), contract, example.days(), run);
            readFigures(source);
            readGroups(source);
            return run.isPresent() ? new RunLimits(rows).limits() : List.of();
        });
    }

    /** A run has the days of its rows, or else the date that came with it. A table without dates has the day on which it was processed. */
    private static Optional<Days> days(DatasetContract contract, FormExample example, List<LedgerEntry> files) {
        return example.period()
                .or(() -> example.run()
                        .flatMap(run -> run.facts().span().or(run.facts()::recorded))
                        .map(span ->
                                new Days(span.first().toLocalDate(), span.last().toLocalDate())))
                .or(() -> files.stream()
                        .filter(any -> TotalRules.of(contract).time().isEmpty())
                        .flatMap(file -> Recording.of(contract).isPresent()
                                ? RunDate.of(file.parameters()).stream()
                                : Stream.of(LocalDate.ofInstant(file.sealedAt(), ZoneOffset.UTC)))
                        .sorted()
                        .map(day -> new Days(day, day))
                        .reduce((first, last) -> new Days(first.first(), last.last())));
    }

    private <T> Map<String, T> first(Class<T> kind, int max) {
        Map<String, T> found = new LinkedHashMap<>();
        meanings.entrySet().stream()
                .filter(mark -> kind.isInstance(mark.getValue()))
                .limit(max)
                .forEach(mark -> found.put(mark.getKey(), kind.cast(mark.getValue())));
        return found;
    }

    private void readFigures(FigureSource source) {
        Map<String, FormMark.Calculated> marks = first(FormMark.Calculated.class, MAX_FIGURES);
        Iterator<Value> totals = source.read(
                        marks.values().stream().map(FormMark.Calculated::figure).toList(), List.of())
                .total()
                .iterator();
        marks.keySet().forEach(mark -> calculated.put(mark, shown(totals.next())));
    }

    private String shown(Value value) {
        if (value instanceof Value.Missing missing) {
            return texts.said(missing.why());
        }
        return value instanceof Value.Number number
                ? texts.number(number.shown())
                : values.text(value).orElse("");
    }

    private void readGroups(FigureSource source) {
        List<Figure> count = List.of(Figure.parse("COUNT()", values.contract(), List.of()));
        first(FormMark.Each.class, MAX_GROUPS).forEach((mark, each) -> {
            List<String> group = List.of(each.group());
            values.listed(source.read(count, group).by(group).stream()
                            .map(line -> values.nameOf(each.group(), line.keys().get(0))))
                    .ifPresent(names -> calculated.put(mark, names));
        });
    }

    private List<MarkValues.Judged> limits() {
        return published.value().orElse(List.of()).stream().map(this::judged).toList();
    }

    private MarkValues.Judged judged(RunLimits.Judged limit) {
        Readings words = published.readings();
        return new MarkValues.Judged(
                "",
                limit.column(),
                limit.phase(),
                Map.of(
                        MarkWord.LIMIT_QUANTITY, words.title(limit.column()),
                        MarkWord.LIMIT_REQUIREMENT, words.demand(limit),
                        MarkWord.LIMIT_MEASURED,
                                limit.measured().worst().map(words::value).orElse("–"),
                        MarkWord.LIMIT_TIME,
                                limit.measured().at().map(words::time).orElse("–"),
                        MarkWord.LIMIT_COVERAGE,
                                limit.measured().share().map(words::percent).orElse("–"),
                        MarkWord.LIMIT_GAP,
                                limit.measured()
                                        .longestGap()
                                        .map(words::seconds)
                                        .orElse("–"),
                        MarkWord.LIMIT_VERDICT, texts.said(limit.verdict().inWords())));
    }

    /** The marks without their braces. */
    public Map<MarkList.Topic, List<String>> topics() {
        return topics;
    }

    /** Says why values of rows are missing. */
    public Published<?> published() {
        return published;
    }

    /** What a mark of the list shows; for a repeated row, the values of all rows. */
    public String value(String mark) {
        FormMark meaning = Objects.requireNonNull(meanings.get(mark));
        if (meaning instanceof FormMark.EachLimit each) {
            return limits().stream()
                    .map(limit -> String.valueOf(limit.values().get(each.word())))
                    .collect(Collectors.joining(" · "));
        }
        if (meaning instanceof FormMark.Chart chart) {
            return chart.against().isPresent() ? texts.get("forms.marks.against") : texts.get("forms.marks.over-time");
        }
        if (meaning instanceof FormMark.Fact fact && fact.word().field().isPresent()) {
            return texts.get("forms.marks.typed");
        }
        if (meaning.equals(new FormMark.Fact(MarkWord.ROW_NUMBER))) {
            return "1 · 2 · 3 …";
        }
        return values.of(meaning)
                .map(value -> value instanceof LocalDate day ? texts.day(day) : value.toString())
                .orElse(calculated.getOrDefault(mark, "–"));
    }
}
