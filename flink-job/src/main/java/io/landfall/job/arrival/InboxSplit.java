package io.landfall.job.arrival;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.apache.flink.connector.file.src.FileSourceSplit;
import org.apache.flink.connector.file.src.util.CheckpointedPosition;
import org.apache.flink.core.fs.Path;

/** A Flink split that carries one notice to a reader. */
@JsonAutoDetect(
        getterVisibility = JsonAutoDetect.Visibility.NONE,
        fieldVisibility = JsonAutoDetect.Visibility.NONE,
        isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class InboxSplit extends FileSourceSplit {
    private static final long serialVersionUID = 1L;

    private final String id;
    private final ArrivalNotice notice;

    /**
     * Creates a split.
     *
     * @param id unique for the lifetime of the job
     */
    @JsonCreator
    public InboxSplit(@JsonProperty("id") String id, @JsonProperty("notice") ArrivalNotice notice) {
        super(id, new Path("inbox"), 0, 1, 0, 1);
        this.id = id;
        this.notice = notice;
    }

    @JsonProperty("id")
    public String id() {
        return id;
    }

    @JsonProperty("notice")
    public ArrivalNotice notice() {
        return notice;
    }

    @Override
    public FileSourceSplit updateWithCheckpointedPosition(CheckpointedPosition position) {
        return this; // one record: it is emitted again after a failure, and all later operators are idempotent
    }
}
