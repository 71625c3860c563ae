package io.landfall.cli.combine;

import io.landfall.cli.statement.UnprovenAnswers;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Statement;
import io.landfall.drafting.draft.FolderDraft;
import io.landfall.drafting.preview.ZoneRequest;
import io.landfall.history.check.DatasetChecks;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.sql.SqlCheck;
import io.landfall.totals.statement.ShownStatement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What people must know about single files beside the totals. Each map is by the files' paths below the folder. */
final class Remarks {
    /** The notes on how a file differs from what its contract declares. */
    private static final Set<String> DIFFERENCES = Set.of("reading.differs", "reading.headers", "reading.spelling");

    /** Their rows are missing, since they can't be read. */
    final Map<String, String> refused = new TreeMap<>();

    /** Their rows are missing, since a question is open. */
    final Map<String, String> waiting = new TreeMap<>();

    /** They count, and are amber. */
    final Warnings warnings = new Warnings();

    /** What recommended answers left out of those that count. */
    final UnprovenAnswers unproven = new UnprovenAnswers();

    /** They rightly don't count, or only in part. */
    final Map<String, String> leftOut = new TreeMap<>();

    /** How they were read. */
    final Map<String, List<String>> notes = new TreeMap<>();

    /** Of those that count. */
    final Map<String, CheckList> checks = new TreeMap<>();

    /** They continue one table by their names and months, or by their values, but their headers put them into another. */
    final Set<String> splitOff = new TreeSet<>();

    /** Those that were drafted without a header. */
    final Set<String> headless = new TreeSet<>();

    /** For some of these, a file of another table that has a header and the same kinds of values. */
    final Map<String, String> lookalikes = new TreeMap<>();

    /** Warnings of the drafts, for those of the files that will count. */
    private final Map<String, String> drafted = new TreeMap<>();

    /** How many files a total lacks. */
    long missingFiles() {
        return Stream.of(refused.keySet(), waiting.keySet(), splitOff)
                .flatMap(Set::stream)
                .distinct()
                .count();
    }

    /** Notes the files without a header, and warns if a table lacks a column that it would have with DuckDB. */
    void addDraft(FolderDraft.Proposal proposal) {
        if (!proposal.draft().contract().csv().header().present()) {
            proposal.files().forEach(file -> headless.add(file.name()));
        }
        proposal.lookalike().ifPresent(like -> proposal.files().forEach(file -> lookalikes.put(file.name(), like)));
        if (proposal.draft().lacksTime()) {
            String text = "the rows lack their time, which needs a formula. "
                    + SqlCheck.noEngine().english();
            proposal.files().forEach(file -> drafted.put(file.name(), text));
        }
    }

    /** Takes the answers of a file that was added as mere recommendations. */
    void addUnconfirmed(LedgerEntry entry, List<Question> questions) {
        String name = entry.file().name();
        CheckList checked = checks.get(name);
        if (checked != null && entry.statement().isPresent()) {
            unproven.add(name, entry.statement().get(), questions);
            checks.put(name, UnprovenAnswers.checks(checked, entry.statement(), questions));
        }
    }

    /** Warns of lines that no one has seen: an answer for other files has left them out. */
    void addAnsweredForOthers(LedgerEntry entry) {
        String name = entry.file().name();
        entry.statement()
                .filter(any -> checks.containsKey(name))
                .ifPresent(statement -> statement
                        .item(Statement.Kind.ANSWERED)
                        .ifPresent(lines -> warnings.add(
                                name,
                                "your answer for earlier files left out "
                                        + new ShownStatement(statement)
                                                .figures(lines)
                                                .english())));
    }

    /** Whether anything is amber, or left out without proof. */
    boolean hasFindings() {
        return !warnings.isEmpty()
                || !unproven.warnings().isEmpty()
                || checks.values().stream().anyMatch(list -> !list.failures().isEmpty());
    }

    /** Adds the notice on offsets that disagree with the zone of a dataset, under the name of its contract. */
    void addZone(DatasetContract contract, Hdfs store) throws IOException {
        Optional<ZoneRequest> request = ZoneRequest.of(contract);
        if (request.isEmpty()) {
            return;
        }
        request.get().carryOut(store).notice().ifPresent(notice -> {
            String name = contract.dataset() + ContractReader.SUFFIX;
            String text = notice.text().english();
            notice.change()
                    .ifPresentOrElse(
                            change -> warnings.add(
                                    name,
                                    text + " For that, add defaultTimezone: \"" + change.text()
                                            + "\" to its logicalTypeOptions; \""
                                            + notice.keep().text() + "\" keeps the months as they are"),
                            () -> notes.put(name, List.of(text)));
        });
    }

    /** Adds the files of a dataset. No one has seen what a drafted contract declares, so differences from that get no note. */
    void add(
            DatasetContract contract,
            boolean isDrafted,
            DatasetState state,
            List<LedgerEntry> newest,
            AuditedFolder audit) {
        DatasetChecks all = new DatasetChecks(state, contract);
        for (LedgerEntry entry : newest) {
            Place place = state.place(entry.file().fileId()).orElseThrow();
            if (place.outcome() == Place.Outcome.READ) {
                Version version = state.version(place.version()).orElseThrow();
                add(state, place, version, entry, all.of(version, entry.checks(), entry.codedNotes()), isDrafted);
                if (version.path().equals(place.file().fileId())) {
                    addAudit(entry.file().name(), state, version, audit);
                }
            } else {
                (entry.question().isPresent() ? waiting : refused)
                        .put(
                                entry.file().name(),
                                entry.question()
                                        .map(question -> question.text().english())
                                        .orElseGet(() ->
                                                entry.failure().orElseThrow().message()));
            }
        }
    }

    private void addAudit(String name, DatasetState state, Version version, AuditedFolder audit) {
        if (!waiting.containsKey(name)
                && !(state.counts(version) && state.ended(version.id()).isEmpty())) {
            leftOut.putIfAbsent(name, audit.whyEnded(version));
        }
        audit.faults(version).forEach(fault -> warnings.add(name, fault));
        checks.computeIfPresent(
                name,
                (any, known) -> new CheckList(Stream.concat(known.checks().stream(), audit.checks(version).stream())
                        .toList()));
    }

    private void add(
            DatasetState state, Place place, Version version, LedgerEntry entry, CheckList checked, boolean isDrafted) {
        String name = entry.file().name();
        // An answer may have ended the amber of a failed check, but --yes answers without looking.
        List<Message> doubts = new ArrayList<>(checked.reasons());
        Unusual.of(entry).stream().filter(note -> !CheckList.isReason(note)).forEach(doubts::add);
        version.decision().doubt().ifPresent(doubt -> doubts.add(doubt.text()));
        FileStatus status = state.status(place);
        if (!version.path().equals(place.file().fileId())) {
            leftOut.put(name, "a copy of " + version.name());
        } else if (status == FileStatus.WAITS) {
            waiting.put(name, version.decision().doubt().orElseThrow().text().english());
        } else if (status == FileStatus.LEFT_OUT) {
            leftOut.put(name, "left out by an answer");
        } else if (state.counts(version)) {
            if (status == FileStatus.AMBER || !checked.failures().isEmpty()) {
                (doubts.isEmpty() ? List.of(Message.NONE) : doubts).forEach(doubt -> warnings.add(name, doubt));
            }
            if (drafted.containsKey(name)) {
                warnings.add(name, drafted.get(name));
            }
            checks.put(name, checked);
            notes.put(
                    name,
                    Message.inEnglish(entry.codedNotes().stream()
                            .filter(note -> !Unusual.isReason(note))
                            .filter(note -> !isDrafted || !DIFFERENCES.contains(note.code()))
                            .toList()));
        }
    }
}
