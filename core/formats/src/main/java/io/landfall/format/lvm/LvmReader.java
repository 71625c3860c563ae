package io.landfall.format.lvm;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.format.record.BuiltRecords;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the samples of all segments as one table. */
final class LvmReader implements BuiltRecords {
    private static final Pattern STARTS_HEADER = Pattern.compile("Channels|Notes|Samples|(Test|UUT)_.*");

    private final LvmLines lines;
    private final RecordBuilder record;
    private Map<String, List<String>> firstHeader = Map.of();
    private Map<String, List<String>> runHeader = Map.of();
    private List<String> names = List.of();
    private Optional<LvmSegment> segment = Optional.empty();
    private boolean hasTimes;

    LvmReader(LvmLines lines, DatasetContract contract) {
        this.lines = lines;
        this.record = new RecordBuilder(contract, true);
    }

    @Override
    public RecordBuilder record() {
        return record;
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        if (lines.line() == 0) {
            hasTimes = !lines.settings().getOrDefault("X_Columns", "No").equals("No");
        }
        while (!sink.isFull()) {
            List<String> cells = lines.next();
            if (cells.isEmpty()) {
                return false;
            }
            if (cells.get(0).equals("LabVIEW Measurement")) {
                // A further run was appended.
                hasTimes = !lines.header(cells)
                        .getOrDefault("X_Columns", List.of("No"))
                        .contains("No");
            } else if (segment.isEmpty() || STARTS_HEADER.matcher(cells.get(0)).matches()) {
                begin(cells);
            } else if (cells.get(0).equals(LvmSegment.X)) {
                if (!cells.equals(names)) {
                    throw lines.misplaced();
                }
            } else {
                emit(segment.get(), cells, sink);
            }
        }
        return true;
    }

    private void begin(List<String> first) throws IOException {
        boolean hasHeader = !first.get(0).equals(LvmSegment.X);
        Map<String, List<String>> header = hasHeader ? lines.header(first) : Map.of();
        names = hasHeader ? lines.next() : first;
        if (names.indexOf(LvmSegment.X) != 0) {
            throw lines.misplaced();
        }
        firstHeader = segment.isEmpty() ? header : firstHeader;
        runHeader = LvmSegment.beginAlike(header, firstHeader) ? header : runHeader;
        segment = Optional.of(new LvmSegment(header, names, firstHeader, runHeader, hasTimes));
    }

    private void emit(LvmSegment current, List<String> cells, RecordSink sink) {
        current.build(cells, record); // a rejected sample takes its time, too
        if (cells.size() <= current.width()) {
            record.finish(lines.line(), sink);
            return;
        }
        byte[] raw = lines.text().getBytes(StandardCharsets.UTF_8);
        sink.malformed(
                lines.line(),
                "fields",
                Message.of("sections.wide").with("found", cells.size()).with("names", current.width()),
                raw,
                0,
                raw.length);
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
