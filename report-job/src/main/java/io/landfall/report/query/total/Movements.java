package io.landfall.report.query.total;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.message.Message;
import io.landfall.report.query.source.ReportSource;
import java.io.IOException;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what has moved since a report's earlier revision, by adding up the effects of the changes between the two. */
public final class Movements {
    /** Each is a file to read. */
    private static final int MAX_CHANGES = 5_000;

    private static final int MAX_LINES = 20;

    private final ReportSource source;
    private final List<Effect.Slice> slices = new ArrayList<>();
    private boolean isInexact;
    private boolean hasOtherRows;
    private boolean hasOtherRules;

    private Movements(ReportSource source) {
        this.source = source;
    }

    /** A revision, and the number of the last change that it shows. */
    public record Since(int revision, long change) {}

    /** For the first of some revisions, one sentence about all rows, and one for each sender and month. Each further one gets one sentence. */
    public static List<Message> of(ReportSource source, History history, List<Since> compared) throws IOException {
        Movements moved = new Movements(source);
        Since since = compared.get(0);
        List<Message> sentences = new ArrayList<>(List.of(moved.headline(since, moved.collect(history, since))));
        sentences.addAll(moved.details());
        for (Since later : compared.subList(1, compared.size())) {
            sentences.add(Message.of("figures.moved-last")
                    .with("before", later.revision())
                    .with("effect", new Movements(source).collect(history, later)));
        }
        return sentences;
    }

    /** Adds up the changes after a revision, and returns their effect. If one can't be read, there are no details. */
    private Message collect(History history, Since since) throws IOException {
        long newest = source.files().counted().change();
        for (long number = since.change() + 1; number <= newest; number++) {
            Optional<Change> change = newest - since.change() > MAX_CHANGES ? Optional.empty() : history.change(number);
            if (change.isEmpty()) {
                slices.clear();
                hasOtherRules = false;
                return Message.of("figures.many-changes").with("count", newest - since.change());
            }
            add(change.get());
        }
        Message effect = slices.isEmpty() ? Message.of("figures.unmoved") : new Effect(slices, isInexact).inWords();
        return hasOtherRows ? Message.of("figures.with-other-days").with("effect", effect) : effect;
    }

    private void add(Change change) {
        hasOtherRules |= change.cause().kind() == Change.Kind.CONTRACT;
        if (source.extent().files().isPresent() && !concernsChosenFiles(change)) {
            return;
        }
        Days days = source.days();
        for (Effect.Slice slice : change.effect().slices()) {
            if (days.equals(Days.ALL) || (slice.span().isPresent() && days.mayHave(slice.span()))) {
                slices.add(slice);
                isInexact |= change.effect().inexact();
                hasOtherRows |= !change.versions().stream().allMatch(source::isChosen) || reachesBeyond(slice);
            }
        }
    }

    private boolean concernsChosenFiles(Change change) {
        Set<String> displaced = change.rows().stream().map(Change.Rows::version).collect(Collectors.toSet());
        return Stream.concat(
                        change.versions().stream(),
                        source.files().counted().counting().stream()
                                .filter(version -> displaced.contains(version.id())))
                .anyMatch(source::isChosen);
    }

    /** An effect is not divided within a month, nor by other dates than the dataset's. */
    private boolean reachesBeyond(Effect.Slice slice) {
        Days days = source.days();
        return (source.extent().hasDays() && !source.hasDatasetDates())
                || slice.span()
                        .filter(span -> !days.contains(span.first().toLocalDate())
                                || !days.contains(span.last().toLocalDate()))
                        .isPresent();
    }

    private List<Message> details() {
        List<Message> sentences = new ArrayList<>();
        Map<String, List<Effect.Slice>> parts = slices.stream()
                .sorted(Comparator.comparing(Effect.Slice::sender).thenComparing(Effect.Slice::month))
                .filter(slice -> !name(slice).isEmpty())
                .collect(Collectors.groupingBy(this::name, LinkedHashMap::new, Collectors.toList()));
        parts.entrySet().stream()
                .limit(MAX_LINES)
                .map(part -> Message.of("figures.moved-part")
                        .with("name", part.getKey())
                        .with("effect", new Effect(part.getValue()).inWords()))
                .forEach(sentences::add);
        if (parts.size() > MAX_LINES) {
            sentences.add(Message.of("totals.more").with("count", parts.size() - MAX_LINES));
        }
        if (hasOtherRules) {
            sentences.add(Message.of("figures.other-rules"));
        }
        return sentences;
    }

    private Message headline(Since since, Message effect) {
        return Message.of("figures.moved")
                .with("revision", source.extent().revision())
                .with("before", since.revision())
                .with("change", since.change())
                .with("effect", effect);
    }

    private String name(Effect.Slice slice) {
        return Stream.of(
                        source.contract().senders().nameOf(slice.sender()),
                        slice.month().isEmpty()
                                ? ""
                                : SumTables.name(YearMonth.parse(slice.month()), source.language()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
