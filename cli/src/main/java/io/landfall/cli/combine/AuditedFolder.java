package io.landfall.cli.combine;

import io.landfall.audit.folder.FolderFinding;
import io.landfall.audit.folder.FolderFinding.Kind;
import io.landfall.audit.folder.SumFiles;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import io.landfall.history.check.AuditFolder;
import io.landfall.history.comparison.StoredFolderRows;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the audit of a folder has found about each file, as checks and remarks. */
final class AuditedFolder {
    private final DatasetState state;
    private final Optional<String> amountTitle;
    private final Map<String, List<FolderFinding>> findings;
    private final List<FolderFinding> lost;

    /** The ids of the versions whose rows were too many. */
    private final Set<String> unread;

    /** The files that add up others, by the ids of their versions. */
    private final Map<String, Check> sums = new LinkedHashMap<>();

    /**
     * Reads the rows of the files that have ended rows or share their time.
     *
     * @param areAnswersProof false if they were only recommendations
     */
    AuditedFolder(
            DatasetContract contract, DatasetState state, List<LedgerEntry> newest, Hdfs store, boolean areAnswersProof)
            throws IOException {
        RelationRules rules = new RelationRules(contract);
        AuditFolder audit = new AuditFolder(rules, state, areAnswersProof);
        StoredFolderRows rows = new StoredFolderRows(store, rules);
        boolean fit = rows.fit(audit.versions());
        this.state = state;
        this.amountTitle = rows.amount().map(contract::titleOf);
        this.findings =
                fit ? audit.findings(rows).stream().collect(Collectors.groupingBy(FolderFinding::file)) : Map.of();
        this.lost = findings.values().stream()
                .flatMap(List::stream)
                .filter(finding -> finding.kind() == Kind.LOST)
                .toList();
        this.unread =
                fit ? Set.of() : audit.versions().stream().map(Version::id).collect(Collectors.toSet());
        amountTitle.ifPresent(title -> findSums(rules, newest, title));
    }

    private void findSums(RelationRules rules, List<LedgerEntry> newest, String title) {
        List<SumFiles.Total> totals =
                newest.stream().flatMap(entry -> total(entry, title).stream()).toList();
        Map<String, List<SumFiles.Total>> found = SumFiles.find(totals, rules.is(SeriesRules.Kind.SNAPSHOTS));
        for (SumFiles.Total total : totals) {
            List<String> parts = found.getOrDefault(total.id(), List.of()).stream()
                    .map(part -> state.version(part.id()).orElseThrow().name())
                    .sorted()
                    .toList();
            if (!parts.isEmpty()) {
                Message text = Message.of("audit.folder.sum")
                        .with("amount", amount(total.amount()))
                        .with("files", Phrases.first(parts, Summary.MAX_NAMES));
                sums.put(total.id(), new Check(Check.Kind.NOTHING_TWICE, Check.State.FAILS, text));
            }
        }
    }

    /** Empty unless all rows of the file count. */
    private Optional<SumFiles.Total> total(LedgerEntry entry, String title) {
        Optional<BigDecimal> amount = entry.statement()
                .filter(statement -> statement.columns().contains(Statement.title(title)))
                .flatMap(statement -> statement
                        .item(Statement.Kind.COUNTED)
                        .map(rows -> rows.amount(statement.columns().indexOf(Statement.title(title)))));
        return state.place(entry.file().fileId())
                .flatMap(place -> state.version(place.version()))
                .filter(version -> version.path().equals(entry.file().fileId())
                        && state.counts(version)
                        && state.ended(version.id()).isEmpty())
                .flatMap(version -> amount.map(sum -> new SumFiles.Total(
                        version.id(),
                        version.sender(),
                        version.facts()
                                .date()
                                .or(() -> version.facts().span().map(Span::last))
                                .map(LocalDateTime::toLocalDate),
                        sum)));
    }

    private Stream<Check> sum(Version version) {
        return Stream.ofNullable(sums.get(version.id()));
    }

    private List<FolderFinding> of(Version version) {
        return findings.getOrDefault(version.id(), List.of());
    }

    /** The checks that have failed for a version, or could not run. */
    List<Check> checks(Version version) {
        if (unread.contains(version.id()) && !state.ended(version.id()).isEmpty()) {
            return List.of(
                    new Check(Check.Kind.FOLDER_AGREES, Check.State.NOT_CHECKED, Message.of("check.folder.large")));
        }
        return Stream.concat(of(version).stream().filter(FolderFinding::isFault).map(this::check), sum(version))
                .toList();
    }

    /** The text of each failed check. Files that lose rows, or that add up others, have one text, so that the warning comes once. */
    List<Message> faults(Version version) {
        Stream<Message> rows = of(version).stream()
                .filter(FolderFinding::isFault)
                .map(finding -> finding.kind() == Kind.LOST && lost.size() > 1
                        ? allLost()
                        : check(finding).detail());
        return Stream.concat(rows, sum(version).map(own -> sums.size() > 1 ? allSums() : own.detail()))
                .toList();
    }

    private Message allSums() {
        Map.Entry<String, Check> first = sums.entrySet().iterator().next();
        return Message.of("audit.folder.sums")
                .with("files", sums.size())
                .with("file", state.version(first.getKey()).orElseThrow().name())
                .with("reason", first.getValue().detail());
    }

    private Message allLost() {
        return Message.of("audit.folder.lost-in-files")
                .with("files", lost.size())
                .with("rows", lost.stream().mapToLong(FolderFinding::rows).sum())
                .with(
                        "amount",
                        amount(lost.stream().map(FolderFinding::amount).reduce(BigDecimal.ZERO, BigDecimal::add)));
    }

    private Message amount(BigDecimal amount) {
        return amountTitle
                .map(title ->
                        Message.of("audit.folder.amount").with("column", title).with("amount", amount))
                .orElse(Message.NONE);
    }

    private Check check(FolderFinding finding) {
        Message amount = amount(finding.amount());
        return finding.kind() == Kind.LOST
                ? new Check(
                        Check.Kind.FOLDER_AGREES,
                        Check.State.FAILS,
                        Message.of("audit.folder.lost")
                                .with("rows", finding.rows())
                                .with("amount", amount))
                : new Check(
                        Check.Kind.NOTHING_TWICE,
                        Check.State.FAILS,
                        Message.of("audit.folder.twice")
                                .with("rows", finding.rows())
                                .with("amount", amount)
                                .with(
                                        "file",
                                        state.version(finding.other())
                                                .orElseThrow()
                                                .name()));
    }

    /** Why some or all rows of a version don't count. It says that they count in other files only if they do. */
    String whyEnded(Version version) {
        Set<Kind> kinds = of(version).stream()
                .map(FolderFinding::kind)
                .filter(kind -> kind != Kind.TWICE)
                .collect(Collectors.toSet());
        boolean counts = state.counts(version);
        if (kinds.equals(Set.of(Kind.SUCCEEDED))) {
            return counts ? "some of its rows count in other files" : "other files count in its place";
        }
        String ended = counts ? "other files replace some of its rows" : "other files replace it";
        return kinds.isEmpty()
                ? ended
                : ended + ", and lack " + (kinds.contains(Kind.SUCCEEDED) ? "some of " : "")
                        + (counts ? "them" : "its rows");
    }
}
