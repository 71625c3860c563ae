package io.landfall.drafting.preview;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.reading.Question;
import io.landfall.history.file.KnownFile;
import io.landfall.reading.date.NamedPeriod;
import io.landfall.reading.header.HeaderHistory;
import io.landfall.reading.header.HeaderPeriods;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.FirstHeader;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the headers of a dataset's files from their raw copies: of those that wait with changed columns, and of some that count. */
final class CollectHeaders {
    /** Of the files that count, evenly spread over time; of waiting files, so many different headers. */
    private static final int MAX_FILES = 30;

    private final Hdfs hdfs;
    private final StoredFiles known;
    private final DatasetContract contract;

    /** A header that was read, and the files that it stands for. */
    private record Seen(List<LocalDate> days, boolean waits, FirstHeader header) {
        Stream<HeaderPeriods.Dated> files() {
            return days.stream().map(day -> new HeaderPeriods.Dated(day, waits, header.fields()));
        }
    }

    CollectHeaders(Hdfs hdfs, DatasetContract contract) {
        this.hdfs = hdfs;
        this.known = new StoredFiles(hdfs);
        this.contract = contract;
    }

    /** Writes the timeline, unless the kept one is of the same state. */
    HeaderTimeline write() throws IOException {
        String path = HeaderTimeline.path(contract.dataset());
        String basis = known.read(contract.dataset(), DatasetState::number) + " " + contract.sha256();
        Optional<HeaderTimeline> kept = hdfs.read(path)
                .map(json -> Json.read(json, HeaderTimeline.class))
                .filter(timeline -> timeline.basis().equals(basis));
        if (kept.isPresent()) {
            return kept.get();
        }
        HeaderTimeline timeline = timeline(basis);
        hdfs.write(path, Json.bytes(timeline));
        return timeline;
    }

    private HeaderTimeline timeline(String basis) throws IOException {
        List<Seen> seen = stored();
        Map<String, String> proposed = new HashMap<>();
        List<Question> questions = new ArrayList<>();
        for (List<LedgerEntry> alike : waiting()) {
            Question question = alike.get(0).question().orElseThrow();
            List<LocalDate> dates =
                    alike.stream().map(CollectHeaders::dateOf).sorted().toList();
            read(alike.get(0), dates, true).ifPresent(seen::add);
            questions.add(question);
            for (ColumnChoices.Header each :
                    ColumnChoices.proposedBy(question).orElseThrow().headers()) {
                proposed.merge(
                        each.header(), each.column(), (one, other) -> one.equals(ColumnChoices.ADD) ? other : one);
            }
        }
        seen.sort(Comparator.comparing(each -> each.days().get(0)));
        HeaderPeriods periods =
                new HeaderPeriods(seen.stream().flatMap(Seen::files).toList());
        Optional<Question> first = questions.stream().findFirst();
        return new HeaderTimeline(
                periods.periods(),
                spellings(seen, periods, proposed),
                first.map(Question::id).orElse(""),
                first.map(question -> Choices.argument(question.choices().get(0)))
                        .orElse(""),
                basis);
    }

    private List<Seen> stored() throws IOException {
        List<Version> versions = known.read(contract.dataset(), DatasetState::counting).stream()
                .sorted(Comparator.comparing(CollectHeaders::dateOf))
                .toList();
        int count = Math.min(MAX_FILES, versions.size());
        List<Seen> seen = new ArrayList<>();
        for (int n = 0; n < count; n++) {
            Version version = versions.get((int) ((long) n * (versions.size() - 1) / Math.max(1, count - 1)));
            read(known.entry(version.stored().file()), List.of(dateOf(version)), false)
                    .ifPresent(seen::add);
        }
        return seen;
    }

    /** The files of each question. */
    private List<List<LedgerEntry>> waiting() throws IOException {
        Map<String, List<LedgerEntry>> byQuestion = new LinkedHashMap<>();
        for (KnownFile file : known.all(contract.dataset(), Optional.empty())) {
            if (file.status() == FileStatus.WAITS) {
                LedgerEntry entry = known.entry(file.place().file());
                entry.question()
                        .filter(ColumnChoices::areAskedBy)
                        .ifPresent(question -> byQuestion
                                .computeIfAbsent(question.id(), any -> new ArrayList<>())
                                .add(entry));
            }
        }
        return byQuestion.values().stream().limit(MAX_FILES).toList();
    }

    private Optional<Seen> read(LedgerEntry entry, List<LocalDate> days, boolean waits) throws IOException {
        if (entry.raw().isEmpty() || !hdfs.exists(entry.raw().get().path())) {
            return Optional.empty();
        }
        return FirstHeader.of(contract, hdfs.original(entry.raw().get(), entry.bytes()), entry.allAnswers())
                .map(header -> new Seen(days, waits, header));
    }

    private static LocalDate dateOf(Version version) {
        return version.facts()
                .span()
                .map(Span::last)
                .map(LocalDateTime::toLocalDate)
                .orElseGet(() -> dateOf(version.name(), version.modified()));
    }

    private static LocalDate dateOf(LedgerEntry entry) {
        return dateOf(entry.file().name(), entry.modified());
    }

    private static LocalDate dateOf(String path, Instant modified) {
        return NamedPeriod.of(path).map(NamedPeriod::last).orElse(LocalDate.ofInstant(modified, ZoneOffset.UTC));
    }

    /** Each header as it is written, since an answer goes by that. */
    private List<HeaderTimeline.Spelling> spellings(
            List<Seen> all, HeaderPeriods periods, Map<String, String> proposed) {
        Map<String, HeaderTimeline.Spelling> byHeader = new LinkedHashMap<>();
        for (Seen seen : all) {
            for (int field = 0; field < seen.header().fields().size(); field++) {
                HeaderHistory.Field found = seen.header().fields().get(field);
                int column = seen.header().columns().get(field);
                boolean isOpen = column < 0 && proposed.containsKey(found.header());
                if (!found.header().isEmpty() && (isOpen || !byHeader.containsKey(found.header()))) {
                    byHeader.put(
                            found.header(),
                            periods.spelling(
                                    found,
                                    column >= 0
                                            ? contract.columns().get(column).name()
                                            : proposed.getOrDefault(found.header(), ColumnChoices.LEAVE_OUT),
                                    isOpen));
                }
            }
        }
        return List.copyOf(byHeader.values());
    }
}
