package io.landfall.cli.combine;

import io.landfall.audit.folder.FolderFinding;
import io.landfall.audit.folder.FolderFinding.Kind;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.history.AuditFolder;
import io.landfall.engine.history.Rules;
import io.landfall.engine.history.rows.StoredFolderRows;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the audit of a folder has found about each file, as checks and remarks. */
final class AuditedFolder {
    private final DatasetState state;
    private final Optional<String> amountTitle;
    private final Map<String, List<FolderFinding>> findings;

    /** The ids of the versions whose rows were too many. */
    private final Set<String> unread;

    /**
     * Reads the rows of the files that have ended rows or share their time.
     *
     * @param areAnswersProof false if they were only recommendations
     */
    AuditedFolder(DatasetContract contract, DatasetState state, Hdfs store, boolean areAnswersProof)
            throws IOException {
        Rules rules = new Rules(contract);
        AuditFolder audit = new AuditFolder(rules, state, areAnswersProof);
        StoredFolderRows rows = new StoredFolderRows(store, rules);
        boolean fit = rows.fit(audit.versions());
        this.state = state;
        this.amountTitle = rows.amount().map(contract::titleOf);
        this.findings =
                fit ? audit.findings(rows).stream().collect(Collectors.groupingBy(FolderFinding::file)) : Map.of();
        this.unread =
                fit ? Set.of() : audit.versions().stream().map(Version::id).collect(Collectors.toSet());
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
        return of(version).stream()
                .filter(FolderFinding::isFault)
                .map(this::check)
                .toList();
    }

    /** The text of each failed check. */
    List<Message> faults(Version version) {
        return of(version).stream()
                .filter(FolderFinding::isFault)
                .map(finding -> check(finding).detail())
                .toList();
    }

    private Check check(FolderFinding finding) {
        Message amount = amountTitle
                .map(title ->
                        Message.of("audit.folder.amount").with("column", title).with("amount", finding.amount()))
                .orElse(Message.NONE);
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
