package io.landfall.publish.folder;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One way to divide the rows of a dataset among files. It keeps the {@link FolderIndex} up to date. */
sealed interface FolderRows permits SingleFiles, MonthlyRows {
    Map<String, Target.Held> held(DatasetState state);

    void remove(Set<String> keys, Instant kept);

    void publish(Target.Dataset dataset, List<PublishedVersion> versions, LocalParts parts)
            throws IOException, InterruptedException, SQLException;

    /** Does what was postponed, and stores the index. */
    void finish(Target.Dataset dataset, LocalParts parts) throws IOException, InterruptedException, SQLException;
}
