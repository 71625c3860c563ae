package io.landfall.history.decision;

import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.HistoryModel.Content;
import java.io.IOException;
import java.util.Optional;

/** The code under test in a random history: it turns what people do to one dataset into changes. */
public interface HistoryWriter extends AutoCloseable {
    /** Makes the writer of a new dataset. */
    interface Factory {
        HistoryWriter open(Document contract) throws IOException;
    }

    /** What a writer throws if it refuses a step or a correction. */
    static ImpossibleStepException refusal(Message reason) {
        return new ImpossibleStepException(reason);
    }

    void changeContract(Document contract) throws Exception;

    /** A file arrives, with a time of modification in seconds. */
    void put(String path, Content content, int modified) throws Exception;

    /** Corrects the version that a path holds, so that it has the middle row of this content. */
    void correct(String path, Content content) throws Exception;

    void commit(Change.Kind why, Step step) throws Exception;

    /** The change with a number, if it is committed. */
    Optional<Change> change(long number) throws IOException;

    /** The document and the rows of a generation. */
    Content content(Version.Stored stored);

    /** Whether a later file that repeats a corrected value gets the correction too. */
    boolean carriesCorrections();

    /** Checks all else that it keeps against the state that its changes give. */
    void assertAgrees(DatasetState folded) throws IOException;

    @Override
    default void close() {}
}
