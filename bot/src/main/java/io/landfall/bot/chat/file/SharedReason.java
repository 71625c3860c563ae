package io.landfall.bot.chat.file;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.Attention;
import io.landfall.bot.state.file.FileState;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/**
 * The warning that all amber files of a dataset have word for word, such as the missing month before each office's first form. A
 * person who has read it once may confirm them together.
 *
 * @param files two or more
 */
record SharedReason(List<FileState> files) {
    /** Each confirmation is answered by a message, and Telegram takes about one a second. */
    private static final int MAX_FILES = 50;

    /** Empty if any amber file has another reason, asks a question, or does not add up. */
    static Optional<SharedReason> in(Transaction transaction, String dataset) {
        List<FileState> amber = Attention.amber(transaction, dataset, MAX_FILES + 1);
        boolean isShared = amber.size() > 1
                && amber.size() <= MAX_FILES
                && amber.stream().allMatch(file -> file.needsConfirmation() && !file.doesNotAddUp())
                && amber.stream().map(SharedReason::reasons).distinct().count() == 1
                && !reasons(amber.getFirst()).isEmpty();
        return isShared ? Optional.of(new SharedReason(amber)) : Optional.empty();
    }

    private static List<Message> reasons(FileState file) {
        return file.notes().stream().filter(Unusual::isReason).toList();
    }
}
