package io.landfall.drafting.series;

import io.landfall.audit.folder.FolderFinding;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.series.SeriesRules.Kind;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.history.check.AuditFolder;
import io.landfall.history.check.SeriesTrial;
import io.landfall.history.decision.MovedStart;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a candidate makes of some files, and how well that fits the evidence. */
final class SeriesResult {
    /** A file with this share of another's rows is a whole version of it, and may drop the others. */
    private static final double MAY_BE_WHOLE = 2 / 3.0;

    private static final double SURELY_WHOLE = 0.8;

    final SeriesCandidate candidate;
    final String yaml;
    private final RelationRules rules;
    private final List<SeenFile> files;
    private final Map<SeenFile, Version> versions = new HashMap<>();
    private final Map<SeenFile, RowSet> counting = new HashMap<>();
    private final SampledRows rows;
    private final List<Doubt> doubts;
    private final double score;

    /**
     * Tries a candidate.
     *
     * @param yaml declares it
     * @param files the oldest first
     * @param evidence what speaks for its kind, whatever it makes of the files
     */
    SeriesResult(SeriesCandidate candidate, String yaml, List<SeenFile> files, List<FilePair> pairs, double evidence)
            throws IOException {
        this.candidate = candidate;
        this.yaml = yaml;
        this.files = files;
        this.rules = new RelationRules(DraftYaml.read(yaml));
        Map<String, SeenFile> byId = new LinkedHashMap<>();
        this.rows = new SampledRows(rules, byId);
        for (SeenFile file : files) {
            Version version = version(file, byId.size());
            versions.put(file, version);
            byId.put(version.id(), file);
        }
        SeriesTrial trial = SeriesTrial.of(rules, rows, List.copyOf(versions.values()));
        for (Version version : trial.state().counting()) {
            counting.put(
                    Objects.requireNonNull(byId.get(version.id())),
                    RowSet.ALL.minus(trial.state().ended(version.id())));
        }
        this.doubts = trial.doubts();
        List<FolderFinding> findings = new AuditFolder(rules, trial.state(), false)
                .findings(rows).stream()
                        .filter(finding -> finding.kind() != FolderFinding.Kind.LOST
                                || !mayHaveUnreadSuccessors(Objects.requireNonNull(byId.get(finding.file())), pairs))
                        .toList();
        this.score = evidence
                + SeriesSign.DOUBTS.times(shareOfDoubts(false))
                + SeriesSign.LOST_ROWS.times(share(findings, FolderFinding.Kind.LOST, byId))
                + SeriesSign.DOUBLED_ROWS.times(share(findings, FolderFinding.Kind.TWICE, byId))
                + SeriesSign.DROPPED_ROWS.when(pairs.stream().anyMatch(this::keepsDropped))
                - pairs.stream().mapToDouble(this::mistake).max().orElse(0);
    }

    private Version version(SeenFile file, int turn) {
        String dataset = rules.contract().dataset();
        String name = file.sample().name();
        FileRef ref = new FileRef(dataset, FileRef.idOf(dataset, turn + name), 1, name);
        Optional<LocalDate> day = day(file);
        Optional<Span> span = candidate.dateColumn().isPresent()
                ? day.map(date -> new Span(date.atStartOfDay(), date.atStartOfDay()))
                : file.span()
                        .map(days -> new Span(
                                days.first().atStartOfDay(), days.last().atStartOfDay()));
        String content = String.valueOf(
                file.isWhole() ? Arrays.stream(rows.hashes(file, By.VALUES)).sum() : turn);
        return new Version(
                ref.key(),
                ref.fileId(),
                name,
                Instant.ofEpochSecond(turn),
                new Version.Stored(ref, "", content, "", "", "", file.size(), 0, Instant.EPOCH, false, false),
                new Version.Facts(
                        candidate.senders().of(file), span, day.map(LocalDate::atStartOfDay), Optional.empty()),
                Decision.first(ref.key()));
    }

    private Optional<LocalDate> day(SeenFile file) {
        return candidate.date() == DateSource.MODIFIED ? Optional.empty() : file.day(candidate.date());
    }

    private Version version(SeenFile file) {
        return Objects.requireNonNull(versions.get(file));
    }

    private boolean counts(SeenFile file, int row) {
        return counting.getOrDefault(file, RowSet.NONE).contains(row + 1L);
    }

    private IntStream counted(SeenFile file) {
        return IntStream.range(0, file.size()).filter(row -> counts(file, row));
    }

    private double shareOfDoubts(boolean thatAdd) {
        return doubts.stream()
                        .filter(doubt -> (doubt.recommended() == Doubt.Answer.ADD) == thatAdd)
                        .count()
                / (double) files.size();
    }

    private boolean keepsApart(FilePair pair) {
        return rules.is(Kind.SNAPSHOTS) && !day(pair.earlier()).equals(day(pair.later()));
    }

    /** The evidence against counting the identities of a pair twice, or against counting them once. */
    private double mistake(FilePair pair) {
        int[] partners = pair.partners();
        double twice = keepsApart(pair)
                ? 0
                : FilePair.paired(partners)
                                .filter(row -> counts(pair.earlier(), row) && counts(pair.later(), partners[row]))
                                .count()
                        / (double) SampledRows.count(partners);
        if (pair.sameness() > 0) {
            return pair.sameness() * twice;
        }
        return pair.isOfOneSender(candidate.senders()) ? -pair.sameness() * (1 - twice) : 0;
    }

    private boolean keepsDropped(FilePair pair) {
        return pair.sameness() >= SeriesSign.CLEAR
                && pair.repeated(pair.earlier()) >= SURELY_WHOLE
                && !keepsApart(pair)
                && counting.containsKey(pair.earlier())
                && ((counting.containsKey(pair.later()) && pair.dropped().anyMatch(row -> counts(pair.earlier(), row)))
                        || MovedStart.isBetween(version(pair.earlier()), version(pair.later()), versions::values));
    }

    /** Half for any such rows, and half by their share in the file that has the most. */
    private static double share(List<FolderFinding> findings, FolderFinding.Kind kind, Map<String, SeenFile> byId) {
        return findings.stream()
                .filter(finding -> finding.kind() == kind)
                .mapToDouble(finding -> 0.5
                        + 0.5
                                * (double) finding.rows()
                                / Objects.requireNonNull(byId.get(finding.file()))
                                        .size())
                .max()
                .orElse(0);
    }

    /** Whether successors may be in the unread rows of a file that repeats most of what was read of their common days. */
    private static boolean mayHaveUnreadSuccessors(SeenFile file, List<FilePair> pairs) {
        return pairs.stream()
                .filter(pair -> !pair.earlier().isWhole() || !pair.later().isWhole())
                .anyMatch(pair -> (file.equals(pair.earlier()) || (file.equals(pair.later()) && !pair.endsLater()))
                        && pair.repeated(file) >= MAY_BE_WHOLE);
    }

    double score() {
        return score;
    }

    /** Decides among equal results. A doubt without a recommendation would leave the result open. */
    double preference() {
        boolean isCautious = candidate.kind() == Kind.ADDITIONS || candidate.kind() == Kind.SNAPSHOTS;
        return score
                + SeriesSign.DOUBTS.times(shareOfDoubts(true))
                + SeriesSign.CAUTIOUS.when(isCautious && doubts.stream().noneMatch(Doubt::recommendsNone));
    }

    int doubts() {
        return doubts.size();
    }

    /** Equal for two candidates with the same rows and totals. */
    List<Object> outcome() {
        long content = files.stream()
                .mapToLong(file -> {
                    long[] hashes = file.hashes();
                    return counted(file).mapToLong(row -> hashes[row]).sum();
                })
                .sum();
        return List.of(
                content,
                rules.contract().overview().sums().stream().map(this::total).toList());
    }

    /** Of snapshots, that of each sender's last date. */
    private BigDecimal total(String column) {
        List<SeenFile> taken = files.stream()
                .filter(file -> !rules.is(Kind.SNAPSHOTS)
                        || counting.keySet().stream()
                                .filter(other -> version(other)
                                        .sender()
                                        .equals(version(file).sender()))
                                .noneMatch(other -> rules.day(version(other)).isAfter(rules.day(version(file)))))
                .toList();
        BigDecimal total = BigDecimal.ZERO;
        for (SeenFile file : taken) {
            double[] figures = file.figures(column);
            total = counted(file)
                    .mapToObj(row -> BigDecimal.valueOf(figures[row]))
                    .reduce(total, BigDecimal::add);
        }
        return total.stripTrailingZeros()
                .setScale(Math.max(0, total.stripTrailingZeros().scale()));
    }

    /** Its rows and its first total. */
    Message inWords() {
        DatasetContract contract = rules.contract();
        long count = files.stream().mapToLong(file -> counted(file).count()).sum();
        return contract.overview().sums().stream()
                .findFirst()
                .map(column -> Message.of("draft.series.total")
                        .with("rows", count)
                        .with("column", contract.titleOf(column))
                        .with("total", total(column)))
                .orElse(Message.of("draft.series.rows").with("rows", count));
    }
}
