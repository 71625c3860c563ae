package io.landfall.drafting.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.SampleSize;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.BytesOriginal;
import io.landfall.rows.sql.SqlCheck;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WithoutDuckDbTest {
    @Test
    void aDraftHasNoFormulaAndAContractWithOneNamesTheMissingFile() throws Exception {
        List<URL> classes = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("duckdb_jdbc") && !entry.contains("hadoop-client")) {
                classes.add(Path.of(entry).toUri().toURL());
            }
        }
        try (URLClassLoader bare =
                new URLClassLoader(classes.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> steps = bare.loadClass(Steps.class.getName());
            Object drafted = steps.getMethod("draft").invoke(null);

            assertThat(DraftYaml.read(drafted.toString()).sql()).isEmpty();
            assertThat(drafted.toString()).contains("draft again with duckdb_jdbc.jar");
            assertThatThrownBy(() -> steps.getMethod("require", String.class).invoke(null, Steps.draft()))
                    .cause()
                    .hasMessageContainingAll("runs.odcs.yaml", "save it as duckdb_jdbc.jar");
        }
    }

    /** Runs in both class loaders. */
    public static final class Steps {
        private Steps() {}

        public static String draft() throws IOException {
            String run = DraftRecordingTest.table("hh,mm,ss,Probe", row -> "10,5," + row + "," + Math.sin(row / 9.0));
            SourceFile file = new SourceFile(
                    "run.csv", new BytesOriginal(run.getBytes(StandardCharsets.UTF_8)), Instant.EPOCH, Map.of(), "");
            FileSample sample = FileSample.read(file, CsvDialect.FIND_CHARSET, SampleSize.ALL, List.of());
            return TableDraft.of(List.of(sample), "runs", "", question -> Optional.of(question.likeliest()))
                    .yaml();
        }

        public static void require(String yaml) throws IOException {
            SqlCheck.requireEngine(DraftYaml.read(yaml));
        }
    }
}
