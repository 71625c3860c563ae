package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.reading.Question;
import io.landfall.job.arrival.FolderAtRest;
import io.landfall.job.control.DirectAnswers;
import io.landfall.job.direct.DirectJob;
import io.landfall.job.direct.Progress;
import io.landfall.rows.export.JoinParts;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The folder of a dataset in the running job, processed once more without Flink and HDFS. */
final class DirectRun implements AutoCloseable {
    private final Path scratch;
    private final DirectJob job;
    private final String dataset;

    DirectRun(Path folder, byte[] contract, Path scratch) throws Exception {
        this.scratch = scratch;
        this.job = new DirectJob(folder, scratch, Progress.NONE);
        DatasetContract applied = job.apply(new ContractReader.Document("a.odcs.yaml", contract));
        this.dataset = applied.dataset();
        FolderAtRest files = new FolderAtRest(folder);
        job.process(files.scan(applied, Set.copyOf(files.names())));
    }

    void answer(String name, String choice) throws Exception {
        Question question = job.store()
                .ledger()
                .newest(dataset, FileRef.idOf(dataset, name))
                .flatMap(LedgerEntry::question)
                .orElseThrow();
        Question.Choice chosen = Choices.find(question, choice).orElseThrow();
        assertThat(DirectAnswers.answer(job, dataset, question, chosen)).isEmpty();
    }

    /** Some columns of the table that it writes. */
    List<String> rows(String columns) throws Exception {
        Path table = scratch.resolve("table.parquet");
        try (OutputStream out = Files.newOutputStream(table)) {
            new JoinParts(job.store(), job.contract(dataset), job.counting(History.read(job.store(), dataset)))
                    .write(out);
        }
        return RunningJob.query("SELECT " + columns + " FROM '" + table + "'");
    }

    @Override
    public void close() {
        job.close();
    }
}
