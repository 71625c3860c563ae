package io.landfall.bench.scale;

/**
 * The cost of a number of files of one size.
 *
 * @param slots of the TaskManager
 * @param files how many
 * @param bytes of all
 * @param rows of all
 * @param sealSeconds from landed to the last seal
 * @param wholeSeconds from the drop to the last seal, settling included
 * @param cpuSeconds of TaskManager and JobManager, landed to sealed
 * @param peakBytes the TaskManager's most resident memory, from the drop to the last seal
 * @param calls of the NameNode by clients from the drop to the last seal, less those of an idle system in that time
 * @param checkpointBytes of the newest checkpoint then
 * @param completeSeconds from the rename of complete files to their seal, under a drafted contract; 0 if it was not measured
 */
public record ScaleResult(
        int slots,
        int files,
        long bytes,
        long rows,
        double sealSeconds,
        double wholeSeconds,
        double cpuSeconds,
        long peakBytes,
        long calls,
        long checkpointBytes,
        double completeSeconds) {

    ScaleResult withComplete(double seconds) {
        return new ScaleResult(
                slots,
                files,
                bytes,
                rows,
                sealSeconds,
                wholeSeconds,
                cpuSeconds,
                peakBytes,
                calls,
                checkpointBytes,
                seconds);
    }

    /** Nanoseconds of one slot for a row, landed to sealed. */
    public double nanosARow() {
        return sealSeconds * 1e9 * slots / rows;
    }

    /** Calls of the NameNode for a file. */
    public double callsAFile() {
        return (double) calls / files;
    }
}
