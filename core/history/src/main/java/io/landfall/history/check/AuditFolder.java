package io.landfall.history.check;

import io.landfall.audit.folder.FolderAudit;
import io.landfall.audit.folder.FolderFile;
import io.landfall.audit.folder.FolderFinding;
import io.landfall.audit.folder.FolderRows;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.history.decision.Links;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the versions of a dataset to the {@link FolderAudit}: their values, which rows count, and what people have answered. */
public final class AuditFolder {
    /** A waiting version is known to be missing, and the others were edited or removed by a person. */
    private static final Set<Status> AUDITED = Set.of(Status.ACCEPTED, Status.LEFT_OUT, Status.REPLACED);

    private final RelationRules rules;
    private final DatasetState state;
    private final boolean areAnswersProof;
    private final List<Version> versions;

    /** Whether some lists still have to ask for their dates, as in a draft. They may be of any day. */
    private final boolean lacksDays;

    /** Where the values are. */
    public interface Source {
        /** All rows of a version, of which some have ended. */
        FolderRows rows(Version version, RowSet ended) throws IOException;
    }

    /**
     * Reads nothing yet.
     *
     * @param areAnswersProof false if they were only recommendations
     */
    public AuditFolder(RelationRules rules, DatasetState state, boolean areAnswersProof) {
        this.rules = rules;
        this.state = state;
        this.areAnswersProof = areAnswersProof;
        // SQL may leave out the columns that identify a row.
        List<Version> all = state.versions().stream()
                .filter(any -> rules.hasSeries() && rules.contract().sql().isEmpty())
                .filter(version ->
                        AUDITED.contains(version.status()) && version.stored().rows() > 0)
                .sorted(rules.order())
                .toList();
        boolean areListsOfDays = all.stream().anyMatch(this::isListOfDay);
        this.lacksDays = areListsOfDays && !all.stream().allMatch(this::isListOfDay);
        this.versions = all.stream().allMatch(version -> ended(version).isEmpty()) ? sharingTime(all) : all;
    }

    /** Those whose rows it needs, the earliest first. */
    public List<Version> versions() {
        return versions;
    }

    private RowSet ended(Version version) {
        return version.status() == Status.ACCEPTED ? state.ended(version.id()) : RowSet.ALL;
    }

    /** Where all rows count, only these can have equal ones. */
    private List<Version> sharingTime(List<Version> all) {
        Set<String> ids = new HashSet<>();
        for (List<Version> same : all.stream()
                .filter(this::mayBeDoubled)
                .sorted(Comparator.comparing(version -> span(version).first()))
                .collect(Collectors.groupingBy(this::scope))
                .values()) {
            Version longest = same.get(0);
            for (Version next : same.subList(1, same.size())) {
                if (span(next).overlaps(span(longest))) {
                    ids.addAll(List.of(longest.id(), next.id()));
                }
                longest = span(next).last().isAfter(span(longest).last()) ? next : longest;
            }
        }
        return all.stream().filter(version -> ids.contains(version.id())).toList();
    }

    private static Span span(Version version) {
        return version.facts().span().orElse(new Span(LocalDateTime.MIN, LocalDateTime.MAX));
    }

    /** Two runs may have equal readings, and two forms equal lines. */
    private boolean mayBeDoubled(Version version) {
        return !lacksDays
                && !rules.hasReadings()
                && !rules.isForm()
                && rules.asksAboutRepeats(version.stored().file());
    }

    /** A workbook has the date of its last sheet, and may repeat the sheets before. */
    private boolean isListOfDay(Version version) {
        SeriesRules series = rules.contract().series().orElseThrow();
        return rules.is(SeriesRules.Kind.ADDITIONS)
                && rules.key().isEmpty()
                && version.facts().date().isPresent()
                && series.date() != SeriesRules.DateSource.SHEET
                && (series.dateColumn().isPresent() || version.facts().span().isEmpty());
    }

    private String scope(Version version) {
        SeriesRules series = rules.contract().series().orElseThrow();
        boolean isOfSender = rules.key().isEmpty() || rules.keyIsPerSender() || rules.is(SeriesRules.Kind.SNAPSHOTS);
        boolean isOfDay = (!lacksDays && isListOfDay(version))
                || rules.is(SeriesRules.Kind.SNAPSHOTS)
                || series.keyScope() == SeriesRules.KeyScope.SNAPSHOT;
        return (isOfSender ? version.sender() : "") + "\n" + (isOfDay ? rules.day(version) : "");
    }

    /** What has become of the rows that don't count, and which rows count twice. Files are named by the ids of their versions. */
    public List<FolderFinding> findings(Source source) throws IOException {
        List<FolderFile> files = new ArrayList<>();
        for (Version version : versions) {
            files.add(new FolderFile(
                    version.id(),
                    scope(version),
                    source.rows(version, ended(version)),
                    areAnswersProof
                            && (version.status() != Status.ACCEPTED
                                    || linked(version, Answer.UPDATE).findAny().isPresent()),
                    areAnswersProof ? linked(version, Answer.ADD).collect(Collectors.toSet()) : Set.of()));
        }
        FolderAudit audit = new FolderAudit(files, rules.is(SeriesRules.Kind.SNAPSHOTS));
        List<FolderFinding> findings = new ArrayList<>(audit.endedRows());
        if (versions.stream().anyMatch(this::mayBeDoubled)) {
            findings.addAll(audit.doubledRows());
        }
        return findings;
    }

    /** The ids of the versions that an answer relates to one. */
    private Stream<String> linked(Version version, Answer answer) {
        Decision own = version.decision();
        return own.links().isEmpty() && !state.mayBeLinked(own.line())
                ? Stream.empty()
                : versions.stream()
                        .filter(other -> Links.is(answer, version, other))
                        .map(Version::id);
    }
}
