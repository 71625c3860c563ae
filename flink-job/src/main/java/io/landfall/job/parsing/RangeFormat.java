package io.landfall.job.parsing;

import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.SplitHandOver;
import io.landfall.rows.parsing.SliceBatch;
import java.io.IOException;
import java.io.Reader;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.file.src.reader.BulkFormat;
import org.jspecify.annotations.Nullable;

/** Opens a range for {@link RangeReader}. */
final class RangeFormat implements BulkFormat<SliceBatch, RangeSplit> {
    private static final long serialVersionUID = 1L;

    private final JobSettings settings;
    private final SplitHandOver handOver;
    private transient @Nullable LandedFiles landed;

    RangeFormat(JobSettings settings, SplitHandOver handOver) {
        this.settings = settings;
        this.handOver = handOver;
    }

    @Override
    public Reader<SliceBatch> createReader(Configuration config, RangeSplit split) throws IOException {
        LandedFiles files = landed();
        return new RangeReader(
                split.unit(), files.open(split.unit(), split.manifest(), split.index(), handOver), files.pool());
    }

    /** Kept from range to range, since it knows the contracts that it read. */
    private LandedFiles landed() throws IOException {
        LandedFiles known = landed;
        if (known == null) {
            known = new LandedFiles(settings);
            landed = known;
        }
        return known;
    }

    @Override
    public Reader<SliceBatch> restoreReader(Configuration config, RangeSplit split) throws IOException {
        return createReader(config, split);
    }

    @Override
    public boolean isSplittable() {
        return true;
    }

    @Override
    public TypeInformation<SliceBatch> getProducedType() {
        return ByReferenceTypeInfo.of(SliceBatch.class);
    }
}
