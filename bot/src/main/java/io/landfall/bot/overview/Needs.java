package io.landfall.bot.overview;

import io.landfall.bot.file.FileView;
import io.landfall.contract.message.Message;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/**
 * What needs a person in one dataset, besides the files that its senders owe.
 *
 * @param files the newest files that need attention
 * @param fileCount how many there are in all
 * @param undecided the newest dismissed files that are still amber or wait for an answer
 * @param withoutSender the newest stored files whose sender is not known
 * @param incomplete which files are missing that the contract expects by name, by the first days of their periods
 */
public record Needs(
        List<FileView> files,
        int fileCount,
        List<FileView> undecided,
        List<FileView> withoutSender,
        Map<LocalDate, Message> incomplete) {

    /** Whether nothing does. */
    public boolean isEmpty() {
        return files.isEmpty() && withoutSender.isEmpty() && incomplete.isEmpty();
    }
}
