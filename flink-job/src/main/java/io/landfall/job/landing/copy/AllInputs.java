package io.landfall.job.landing.copy;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.InboxReader.MountException;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.LinkedFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Reads files of the inbox, and what the collector fetched, which lies on HDFS until it has landed. */
public final class AllInputs implements Inputs {
    /** Why an input has no content any more: perhaps since it has landed. */
    public static final String GONE = "missing-on-hdfs";

    private final InboxReader inbox;
    private final Hdfs hdfs;

    public AllInputs(InboxReader inbox, Hdfs hdfs) {
        this.inbox = inbox;
        this.hdfs = hdfs;
    }

    /** Whether the collector fetched an input; a file in the inbox may have such a name, too. */
    private boolean isFetched(Input input) throws IOException {
        return FileRef.isCollected(input.name()) && !inbox.has(input);
    }

    private static String path(Input input) {
        return Layout.collected(input.dataset(), FileRef.idOf(input.dataset(), input.name()), input.modified());
    }

    @Override
    public InputStream open(Input input) throws IOException, InaccessibleException {
        if (!isFetched(input)) {
            return inbox.open(input);
        }
        try {
            return hdfs.open(path(input));
        } catch (FileNotFoundException e) {
            throw new InaccessibleException(GONE, Message.of("file.fetched-gone"));
        }
    }

    @Override
    public Input onThisHost(Input input) throws IOException, InaccessibleException {
        return isFetched(input) ? input : inbox.onThisHost(input);
    }

    @Override
    public Optional<LinkedFile> link(Input input) throws IOException, InaccessibleException {
        return isFetched(input) ? Optional.empty() : inbox.link(input);
    }

    @Override
    public boolean isUnchanged(Input input) throws IOException, InaccessibleException {
        return isFetched(input) || inbox.isUnchanged(input);
    }

    @Override
    public <T> T patiently(Input input, Callable<T> work) throws IOException, InaccessibleException {
        if (!isFetched(input)) {
            return inbox.patiently(input, work);
        }
        try {
            return work.call();
        } catch (MountException e) {
            throw new IOException("HDFS does not give " + path(input), e.getCause());
        } catch (IOException | RuntimeException | InaccessibleException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    @Override
    public void remove(Claim claim) throws IOException {
        for (ClaimedFile file : claim.files()) {
            if (file.file().wasCollected()) {
                hdfs.delete(Layout.collected(file.file().dataset(), file.file().fileId(), file.modified()));
            }
        }
    }
}
