package io.landfall.bot.state.dataset;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;

/** A {@link History} for several threads. Its lock is free while HDFS is read, so a reader of the state never waits for HDFS. */
final class FollowedHistory {
    private final Lock lock = new ReentrantLock();
    private final History history;
    private boolean isRead;

    FollowedHistory(LedgerFiles hdfs, String dataset) {
        this.history = new History(new Unlocking(hdfs), dataset);
    }

    /** Reads what has changed, and passes it on in order. The first reading is always news. */
    synchronized void refresh(Consumer<History.News> listener) throws IOException {
        History.News news;
        lock.lock();
        try {
            History.News found = history.refresh();
            news = isRead ? found : new History.News(true, List.of());
            isRead = true;
        } finally {
            lock.unlock();
        }
        if (news.anew() || !news.changes().isEmpty()) {
            listener.accept(news);
        }
    }

    <T> Optional<T> read(Function<DatasetState, T> reader) {
        lock.lock();
        try {
            return isRead ? Optional.of(reader.apply(history.state())) : Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    /** A history changes its state only after it has read all that it needs. */
    private final class Unlocking implements LedgerFiles {
        private final LedgerFiles hdfs;

        Unlocking(LedgerFiles hdfs) {
            this.hdfs = hdfs;
        }

        @Override
        public List<String> names(String folder) throws IOException {
            lock.unlock();
            try {
                return hdfs.names(folder);
            } finally {
                lock.lock();
            }
        }

        @Override
        public Optional<byte[]> read(String path) throws IOException {
            lock.unlock();
            try {
                return hdfs.read(path);
            } finally {
                lock.lock();
            }
        }
    }
}
