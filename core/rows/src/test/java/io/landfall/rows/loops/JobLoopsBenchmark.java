package io.landfall.rows.loops;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.generator.SampleTables;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.ParsedText;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.validation.RowValidator;
import io.landfall.samples.SampleTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The inner loops of the job, each alone: microseconds for a megabyte of rows. {@code ./landfall bench loops}. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@SuppressWarnings("NullAway.Init") // JMH calls makeRows() before anything else
public class JobLoopsBenchmark {
    private static final int BYTES = 1_000_000;

    /** Eight columns of several types, or a time and 300 channels. */
    @Param({"sensors", "recording"})
    public String table = "sensors";

    private DatasetContract contract;
    private List<String> header;
    private byte[] rows;
    private int capacity;
    private RowValidator validator;
    private SliceBatch batch;

    /** Makes a megabyte of rows. */
    @Setup(Level.Trial)
    public void makeRows() throws IOException {
        contract = ContractReader.read(table, SampleTables.contract(table).getBytes(StandardCharsets.UTF_8));
        header = contract.columns().stream().map(column -> column.source()).toList();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        SampleTable generated = SampleTables.of(table).withoutErrors();
        capacity = 1 + (int) generated.write(file, 1, Long.MAX_VALUE, BYTES).rows();
        String bytes = file.toString(StandardCharsets.ISO_8859_1);
        rows = bytes.substring(bytes.indexOf('\n') + 1).getBytes(StandardCharsets.ISO_8859_1);
        validator = new RowValidator(contract.columns(), contract.csv());
        batch = parse();
        TypedBatch typed = validator.validate(batch);
        if (typed.selected() != batch.rows() || batch.rows() == 0) {
            throw new IllegalStateException(typed.selected() + " of " + batch.rows() + " rows are good");
        }
    }

    /** Finds the ends of all fields, into a batch of its own. */
    @Benchmark
    public SliceBatch parse() {
        return ParsedText.batch(contract, header, rows, capacity);
    }

    /** Reads and checks every value. */
    @Benchmark
    public TypedBatch validate() {
        return validator.validate(batch);
    }
}
