package io.landfall.job.sealing.replacement;

import io.landfall.contract.answer.Replacing;
import io.landfall.contract.answer.Replacing.Content;
import io.landfall.contract.current.FileOrder;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.Mode;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.Successor;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.likeness.RowSketch.Identity;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.sealing.replacement.Candidates.Candidate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Decides for each file of one unit whether it replaces earlier files, waits with that question, or is simply new. */
final class ReplaceFiles {
    private static final String STAGE = "sealing";
    private static final double MOST = 0.5;

    private final DatasetContract contract;
    private final Standing standing;
    private final CompareFiles comparing;

    ReplaceFiles(Hdfs hdfs, DatasetContract contract, Standing standing) {
        this.contract = contract;
        this.standing = standing;
        this.comparing = new CompareFiles(hdfs, contract);
    }

    private record Match(Candidate candidate, LedgerEntry entry) {}

    void decide(LedgerEntry.Builder entry, List<Candidate> candidates) throws IOException {
        LedgerEntry file = entry.build();
        if (file.status() != Status.SEALED) {
            return;
        }
        Map<Content, String> answers = new LinkedHashMap<>();
        new TreeMap<>(file.answers())
                .forEach(
                        (question, answer) -> Replacing.other(question).ifPresent(other -> answers.put(other, answer)));
        if (answers.containsValue(Question.REFUSE)) {
            stop(entry, new Failure(STAGE, "refused", Message.of("replace.refused")));
            return;
        }
        Optional<LedgerEntry> before = file.file().generation() == 1
                ? Optional.empty()
                : standing.deciding(file.file().fileId())
                        .filter(known -> known.sha256().equals(file.sha256()));
        Optional<Successor> successor = before.filter(known -> answers.isEmpty()
                        || known.file().generation() > file.file().generation())
                .flatMap(LedgerEntry::replacedBy);
        if (successor.isPresent()) {
            entry.replacedBy(successor.get());
            return;
        }
        decide(entry, file, answers, matches(candidates), before.filter(known -> known.status() == Status.SEALED));
    }

    /**
     * Decides for a file that would count.
     *
     * @param counting the entry by which the same content of this file counts already
     */
    private void decide(
            LedgerEntry.Builder entry,
            LedgerEntry file,
            Map<Content, String> answers,
            List<Match> matches,
            Optional<LedgerEntry> counting)
            throws IOException {
        Set<LedgerEntry> replaced = new LinkedHashSet<>();
        for (Map.Entry<Content, String> answer : answers.entrySet()) {
            if (answer.getValue().equals(Replacing.REPLACE)) {
                standing.countingInPlaceOf(answer.getKey())
                        .filter(other ->
                                !other.file().fileId().equals(file.file().fileId()))
                        .ifPresent(replaced::add);
            }
        }
        boolean isAdded = answers.containsValue(Replacing.ADD)
                || file.answers().keySet().stream()
                        .anyMatch(question -> question.startsWith(Question.Kind.SAME_ROWS.topic("")));
        for (Match match : matches) {
            if (match.candidate().identity() == Identity.SAME
                    && !isAdded
                    && file.sender().equals(match.entry().sender())
                    && (file.sender().isPresent() || contract.senders().all().isEmpty())) {
                if (answers.isEmpty() && FileOrder.of(file).compareTo(FileOrder.of(match.entry())) < 0) {
                    entry.replacedBy(Successor.of(match.entry()));
                    return;
                }
                replaced.add(match.entry());
            }
        }
        List<Match> others = matches.stream()
                .filter(match -> !isAdded
                        && !replaced.contains(match.entry())
                        && counting.map(known -> warnsOf(known, match.entry())
                                        && !Unusual.answer(file).equals(Unusual.FINE))
                                .orElse(true))
                .toList();
        Optional<Comparison> repeated = repeated(file, others, keysIdentify(matches));
        if (repeated.isPresent() && counting.isEmpty() && contract.reading().mode() == Mode.ASK) {
            ask(entry, repeated.get());
            return;
        }
        List<Message> notes = new ArrayList<>(repeated.map(Comparison::warning).orElse(List.of()));
        List<LedgerEntry> ended = new ArrayList<>();
        for (LedgerEntry old : replaced) {
            Comparison comparison = comparing.compare(old, file);
            Optional<LedgerEntry> end = standing.end(old, file);
            if (end.isEmpty() && ended.isEmpty() && counting.isEmpty()) {
                ask(entry, comparison);
                return;
            }
            end.ifPresent(ended::add);
            notes.addAll(end.isPresent() ? comparison.receipt() : comparison.warning());
        }
        file.codedNotes().stream()
                .filter(note -> Replacing.resembled(note).isEmpty())
                .forEach(notes::add);
        // These answers act once. Later generations must not repeat a replacement that was undone meanwhile.
        Map<String, String> lasting = new TreeMap<>(file.answers());
        lasting.keySet().removeIf(question -> Replacing.other(question).isPresent());
        entry.replaces(ended).codedNotes(notes).answers(lasting);
    }

    private List<Match> matches(List<Candidate> candidates) throws IOException {
        List<Match> matches = new ArrayList<>();
        for (Candidate candidate : candidates) {
            standing.counting(candidate.content()).ifPresent(entry -> matches.add(new Match(candidate, entry)));
        }
        return matches;
    }

    /** Keys that two counting files have already, such as numbers of lines, are no sign of a repetition. */
    private static boolean keysIdentify(List<Match> matches) {
        return matches.stream().filter(match -> match.candidate().keys() > MOST).count() < 2;
    }

    private Optional<Comparison> repeated(LedgerEntry file, List<Match> matches, boolean usesKeys) throws IOException {
        for (Match match : matches) {
            Candidate candidate = match.candidate();
            boolean isOwn = mayHaveOneSender(file, match.entry());
            boolean byDelivery = isOwn && candidate.identity() != Identity.OTHER;
            boolean byKeys = isOwn && usesKeys && candidate.keys() > 0;
            if (byDelivery || byKeys || candidate.rows() > 0) {
                Comparison comparison = comparing.compare(match.entry(), file);
                if (byDelivery
                        || comparison
                                .rows()
                                .map(rows -> rows.sharesMost(byKeys))
                                .orElse(candidate.rows() > MOST || (byKeys && candidate.keys() > MOST))) {
                    return Optional.of(comparison);
                }
            }
        }
        return Optional.empty();
    }

    private static boolean mayHaveOneSender(LedgerEntry one, LedgerEntry other) {
        return one.sender().equals(other.sender()) || one.sender().isEmpty();
    }

    private static boolean warnsOf(LedgerEntry entry, LedgerEntry other) {
        return entry.codedNotes().stream()
                .flatMap(note -> Replacing.resembled(note).stream())
                .anyMatch(other.file().name()::equals);
    }

    private static void ask(LedgerEntry.Builder entry, Comparison comparison) {
        stop(entry, new UnreadableFileException(comparison.question()).failure(STAGE));
    }

    /** The parts stay where they are: after a restart the file may be sealed with them after all. */
    static void stop(LedgerEntry.Builder entry, Failure why) {
        entry.failed(why).firstRejects(List.of()).supersedes(Optional.empty());
    }
}
