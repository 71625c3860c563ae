package io.landfall.bot.notice.schedule;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.internal.author.AuthorRights;
import io.landfall.contract.json.Json;
import io.landfall.contract.sender.ExcusedPeriods;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Copies what reports need from the database to HDFS. */
final class CopyForReports {
    private final WebHdfs hdfs;
    private final Map<String, Record> copies = new HashMap<>();

    CopyForReports(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** Writes the excuses of a dataset if they have changed. A report that this transaction requests finds them. */
    void excuses(Transaction transaction, String dataset) {
        ExcusedPeriods now = new ExcusedPeriods(Excuses.of(transaction, dataset).stream()
                .sorted(Comparator.comparing(SenderTotals.Key::period).thenComparing(SenderTotals.Key::sender))
                .map(key -> new ExcusedPeriods.Excuse(key.sender(), key.period()))
                .toList());
        write(ExcusedPeriods.path(dataset), now, now.excuses().isEmpty());
    }

    /** Writes what the authors of forms may see. One who was removed sees nothing; a command without a login has no such limit. */
    void rights(List<FormVersion> forms, Stream<Person> people) {
        Map<String, List<String>> limited = new HashMap<>();
        forms.stream()
                .map(FormVersion::requestedBy)
                .filter(author -> author.startsWith("web:"))
                .forEach(author -> limited.put(author, List.of()));
        people.forEach(person -> limited.computeIfPresent(
                person.onThePage(), (author, none) -> person.seesAll() ? null : person.datasets()));
        write(AuthorRights.PATH, new AuthorRights(limited), limited.isEmpty());
    }

    private void write(String path, Record now, boolean isEmpty) {
        if (now.equals(copies.get(path))) {
            return;
        }
        copies.remove(path);
        try {
            if (!isEmpty || hdfs.bytes(path).isPresent()) {
                hdfs.replace(path, Json.bytes(now));
            }
            copies.put(path, now);
        } catch (IOException e) {
            throw new UncheckedIOException(path + " can't be written", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while writing " + path, e);
        }
    }
}
