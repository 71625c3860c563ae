package io.landfall.bot.schedule;

import io.landfall.bot.database.Transaction;
import io.landfall.bot.totals.SenderTotals;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.sender.ExcusedPeriods;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Copies the excuses of datasets to HDFS, where reports read them. */
final class CopyExcuses {
    private final WebHdfs hdfs;
    private final Map<String, ExcusedPeriods> copies = new HashMap<>();

    CopyExcuses(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** Writes those of a dataset if they have changed. A report that this transaction requests finds them. */
    void update(Transaction transaction, String dataset) {
        ExcusedPeriods now = new ExcusedPeriods(Excuses.of(transaction, dataset).stream()
                .sorted(Comparator.comparing(SenderTotals.Key::period).thenComparing(SenderTotals.Key::sender))
                .map(key -> new ExcusedPeriods.Excuse(key.sender(), key.period()))
                .toList());
        if (now.equals(copies.get(dataset))) {
            return;
        }
        String path = ExcusedPeriods.path(dataset);
        copies.remove(dataset);
        try {
            if (!now.excuses().isEmpty() || hdfs.bytes(path).isPresent()) {
                hdfs.replace(path, Json.bytes(now));
            }
            copies.put(dataset, now);
        } catch (IOException e) {
            throw new UncheckedIOException(path + " can't be written", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while writing " + path, e);
        }
    }
}
