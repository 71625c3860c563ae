package io.landfall.job.control.order;

import io.landfall.contract.command.Argument;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.message.Message;
import io.landfall.job.config.JobContracts;
import io.landfall.job.landing.history.FileHistory;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which closed files of a dataset a command means.
 *
 * @param dataset declared
 * @param fileId one file
 * @param from first day on which its newest generation was last changed (UTC), the day in its paths
 * @param to last day
 * @param contract identity of the contract that its newest sealed generation was made under
 * @param older whether that contract must be another one than now
 * @param withFailed whether a generation that failed or waits counts like a sealed one for this
 */
public record ChosenFiles(
        String dataset,
        Optional<String> fileId,
        Optional<LocalDate> from,
        Optional<LocalDate> to,
        Optional<String> contract,
        boolean older,
        boolean withFailed) {
    /** So many files fit into one answer's plan; more are asked for in several commands. */
    public static final int MOST = 10_000;

    /**
     * Reads the arguments dataset, fileId, from, to, contractSha256, olderContracts.
     *
     * @throws RefusedException if they contradict each other or choose nothing
     */
    public static ChosenFiles of(Order order, JobContracts contracts) throws IOException, RefusedException {
        ChosenFiles chosen = new ChosenFiles(
                order.dataset(contracts),
                order.find(Argument.FILE_ID),
                order.find(Argument.FROM),
                order.find(Argument.TO),
                order.find(Argument.CONTRACT),
                order.isOn(Argument.OLDER_CONTRACTS),
                order.isOn(Argument.WITH_FAILED));
        boolean many = chosen.days() || chosen.contract.isPresent() || chosen.older;
        if (chosen.fileId.isPresent() && many) {
            throw new RefusedException(Message.of("command.choice.id-and-more"));
        }
        if (chosen.fileId.isEmpty() && !many) {
            throw new RefusedException(Message.of("command.choice.missing").with("verb", order.verb()));
        }
        if (chosen.contract.isPresent() && chosen.older) {
            throw new RefusedException(Message.of("command.choice.two-contracts"));
        }
        return chosen;
    }

    private boolean days() {
        return from.isPresent() || to.isPresent();
    }

    private LocalDate first() {
        return from.orElse(LocalDate.MIN);
    }

    private LocalDate last() {
        return to.orElse(LocalDate.MAX);
    }

    /** In words, after "of" the dataset. */
    public Message inWords() {
        List<Message> words = new ArrayList<>();
        from.ifPresent(day -> words.add(Message.of("command.choice.from").with("day", day)));
        to.ifPresent(day -> words.add(Message.of("command.choice.to").with("day", day)));
        contract.ifPresent(
                sha256 -> words.add(Message.of("command.choice.contract").with("sha256", sha256)));
        if (older) {
            words.add(Message.of("command.choice.older"));
        }
        return Message.of("common.words").with("words", words);
    }

    /**
     * Finds them.
     *
     * @return file ids, sorted; those with a ledger entry only
     * @throws RefusedException if there are more than {@link #MOST}
     */
    public List<String> find(FileHistory generations, JobContracts contracts) throws IOException, RefusedException {
        if (fileId.isPresent()) {
            return List.of(fileId.get());
        }
        Map<String, Integer> newest =
                days() ? generations.newestClosed(dataset, first(), last()) : generations.newestClosed(dataset);
        String now = contracts.of(dataset).orElseThrow().sha256();
        List<String> found = new ArrayList<>();
        for (Map.Entry<String, Integer> file : newest.entrySet()) {
            if (isChosen(generations, file.getKey(), file.getValue(), now)) {
                found.add(file.getKey());
            }
            if (found.size() > MOST) {
                throw new RefusedException(
                        Message.of("command.choice.too-many").with("max", MOST).with("dataset", dataset));
            }
        }
        return found;
    }

    private boolean isChosen(FileHistory generations, String id, int newest, String contractNow) throws IOException {
        if (days()) {
            Optional<LedgerEntry> entry = generations.entry(new FileRef(dataset, id, newest, ""));
            LocalDate day = entry.map(LedgerEntry::modified)
                    .map(time -> LocalDate.ofInstant(time, ZoneOffset.UTC))
                    .orElse(LocalDate.MIN);
            boolean isOut = entry.filter(of -> of.status() == Status.CORRECTION || of.status() == Status.WITHDRAWN)
                    .isPresent();
            if (isOut || day.isBefore(first()) || day.isAfter(last())) {
                return false;
            }
        }
        if (contract.isEmpty() && !older) {
            return true;
        }
        for (int generation = newest; generation >= 1; generation--) {
            Optional<LedgerEntry> entry = generations.entry(new FileRef(dataset, id, generation, ""));
            if (entry.filter(of -> of.status().decides() || (withFailed && of.status() == Status.FAILED))
                    .isPresent()) {
                if (entry.get().status() == Status.WITHDRAWN) {
                    return false;
                }
                String made = entry.get().contractSha256();
                return older ? !made.equals(contractNow) : contract.get().equals(made);
            }
        }
        return false;
    }
}
