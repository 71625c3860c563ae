package io.landfall.bot.chat.file;

import io.landfall.bot.page.server.PageChanges;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.WaitEnd;
import io.landfall.bot.state.file.WaitReason;
import io.landfall.bot.upload.InboxFolder;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.layout.CompanionNames;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the files that no longer wait, and those that are back. The job has no event for either. */
public final class WaitingFiles {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private final Database database;
    private final FileStates files;
    private final InboxFolder inbox;
    private final FileNotifier notifier;
    private final PageChanges pages;
    private final Datasets datasets;
    private final CloudFolder cloud;

    public WaitingFiles(
            Database database,
            FileStates files,
            InboxFolder inbox,
            FileNotifier notifier,
            PageChanges pages,
            Datasets datasets) {
        this.datasets = datasets;
        this.database = database;
        this.files = files;
        this.inbox = inbox;
        this.notifier = notifier;
        this.pages = pages;
        this.cloud = inbox.cloud();
    }

    /** Compares them with the inbox, outside of transactions, since a mount can hang. Returns when to do it again. */
    public Duration check() {
        List<FileState> waiting = database.inTransaction(files::waitingOrJustEnded);
        // Whatever changes the pages, such as a command, may have moved a file.
        boolean readsInbox = !waiting.isEmpty() && cloud.isDue(List.of(waiting, pages.version()));
        for (FileState state : waiting) {
            Optional<WaitEnd> end = end(state, readsInbox);
            if (!end.equals(state.waitEnd())) {
                database.change(transaction -> change(transaction, state, end));
                pages.touch();
            }
        }
        return INTERVAL;
    }

    private Optional<WaitEnd> end(FileState state, boolean readsInbox) {
        if (state.waitEnd().equals(Optional.of(WaitEnd.TAKEN))
                || state.waitsFor(WaitReason.NOTHING)
                || isTaken(state)) {
            return Optional.of(WaitEnd.TAKEN);
        }
        if (!readsInbox) {
            return state.waitEnd();
        }
        Optional<WaitEnd> seen = hasLeft(state) ? Optional.of(WaitEnd.LEFT) : Optional.empty();
        return inbox.isMounted() ? seen : state.waitEnd();
    }

    private boolean isTaken(FileState state) {
        FileRef file = state.file();
        if (state.hasNoDataset()) {
            String[] path = file.name().split("/", 2);
            return path.length == 2
                    && Stream.concat(Stream.of(path[0]), datasets.inFolder(path[0]).stream())
                            .anyMatch(dataset -> !database.inTransaction(transaction ->
                                            files.generations(transaction, FileRef.idOf(dataset, path[1])))
                                    .isEmpty());
        }
        if (state.waitsFor(WaitReason.NAME)) {
            // The contract may have declared it since. Its data file may have arrived long before.
            return datasets.contract(file.dataset()).stream()
                    .flatMap(contract -> contract.arrival().companionSuffixes().stream())
                    .filter(file.name()::endsWith)
                    .map(suffix -> file.name().substring(0, file.name().length() - suffix.length()))
                    .anyMatch(stem -> database
                            .inTransaction(
                                    transaction -> files.arrivedNames(transaction, file.dataset(), stem, Instant.EPOCH))
                            .stream()
                            .anyMatch(data -> CompanionNames.dataStem(data).equals(stem)));
        }
        return state.waitsFor()
                        .map(Message::english)
                        .filter(FileArrived.DATA_FILE::equals)
                        .isPresent()
                && database
                        .inTransaction(transaction -> files.arrivedNames(
                                transaction,
                                file.dataset(),
                                CompanionNames.stem(file.name()),
                                state.waiting().orElseThrow().since()))
                        .stream()
                        .anyMatch(data -> CompanionNames.belongTogether(file.name(), data));
    }

    private boolean hasLeft(FileState state) {
        FileRef file = state.file();
        if (state.hasNoDataset()) {
            return inbox.lacks(file.name());
        }
        // Until its contract is accepted, a file is not in the folder of its dataset, but where its sender put it.
        return inbox.lacks(file.dataset() + "/" + file.name())
                && (!state.needsContract() || inbox.lacksInEveryFolder(file.name(), this::isOfOneDataset));
    }

    private boolean isOfOneDataset(String folder) {
        return datasets.named(folder).isPresent()
                && datasets.contract(folder)
                        .filter(DatasetContract::sharesFolder)
                        .isEmpty();
    }

    private void change(Transaction transaction, FileState checked, Optional<WaitEnd> end) {
        if (files.find(transaction, checked.file().key()).equals(Optional.of(checked))) { // no event came meanwhile
            notifier.keep(transaction, Optional.of(checked), checked.withWaitEnd(end));
        }
    }
}
