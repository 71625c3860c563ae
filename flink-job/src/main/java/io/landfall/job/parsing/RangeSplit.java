package io.landfall.job.parsing;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.flink.connector.file.src.FileSourceSplit;
import org.apache.flink.connector.file.src.util.CheckpointedPosition;
import org.apache.flink.core.fs.Path;

/** A split of a landed unit: the unit of parallel work, begun again from its start after a failure. */
@JsonAutoDetect(
        getterVisibility = JsonAutoDetect.Visibility.NONE,
        fieldVisibility = JsonAutoDetect.Visibility.NONE,
        isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class RangeSplit extends FileSourceSplit {
    private static final long serialVersionUID = 1L;

    private final String dataset;
    private final String id;
    private final String manifest;
    private final int index;

    /**
     * Names a split.
     *
     * @param manifest its manifest, below the HDFS root
     * @param index place of the split in the manifest
     */
    @JsonCreator
    public RangeSplit(
            @JsonProperty("unit") UnitRef unit,
            @JsonProperty("manifest") String manifest,
            @JsonProperty("index") int index) {
        super(unit.dataset() + "/" + unit.id() + "-r" + index, new Path(Layout.ledger(unit)), 0, 1, 0, 1);
        this.dataset = unit.dataset();
        this.id = unit.id();
        this.manifest = manifest;
        this.index = index;
    }

    /**
     * A split that reads nothing, since it has no manifest; sealing then finds the unit in the ledger and publishes its events. Its
     * index is random, because a reader fails on two splits with one id, and may have restored others of this unit.
     */
    static RangeSplit ofSealed(UnitRef unit) {
        return new RangeSplit(unit, "", ThreadLocalRandom.current().nextInt(Integer.MIN_VALUE, 0));
    }

    @JsonProperty("unit")
    public UnitRef unit() {
        return new UnitRef(dataset, id);
    }

    /** The unit's manifest, below the HDFS root. */
    @JsonProperty("manifest")
    public String manifest() {
        return manifest;
    }

    /** Place of the split in the manifest. */
    @JsonProperty("index")
    public int index() {
        return index;
    }

    @Override
    public FileSourceSplit updateWithCheckpointedPosition(CheckpointedPosition position) {
        return this; // the part of a range is written from its beginning or not at all
    }
}
