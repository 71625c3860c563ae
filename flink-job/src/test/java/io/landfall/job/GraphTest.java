package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.job.arrival.InboxSource;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.event.StateNames;
import io.landfall.job.parsing.RawSource;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a savepoint and the speed of the job hang on. */
class GraphTest {
    @TempDir
    Path folder;

    @Test
    void everyOperatorHasAUidAndThoseOfReleasesStay() {
        StreamGraph graph = graph();
        List<String> ids = new ArrayList<>();
        for (StreamNode node : graph.getStreamNodes()) {
            String id = node.getTransformationUID();
            assertThat(id).as("uid of %s", node.getOperatorName()).isNotNull();
            ids.add(id);
        }
        assertThat(ids)
                .doesNotHaveDuplicates()
                .contains(
                        "watch-inbox",
                        "read-commands",
                        "claim-files",
                        "carry-out-commands",
                        "unknown-files",
                        "propose-contracts",
                        "units-arrived",
                        "units-commanded",
                        "land-files-on-hdfs",
                        "parse-files",
                        "validate-rows",
                        "preprocess-rows",
                        "store-rows",
                        "seal-files",
                        "events-arrived",
                        "events-commanded",
                        "closed-landed",
                        "closed-sealed",
                        "clear-inbox-landed",
                        "clear-inbox-sealed",
                        "audit-stored-files",
                        "publish-unknown",
                        "publish-arrived",
                        "publish-commanded",
                        "publish-landed",
                        "publish-sealed",
                        "publish-cleared-landed",
                        "publish-cleared-sealed");
    }

    @Test
    void stateKeepsTheNamesThatSavepointsOfReleasesContain() {
        assertThat(List.of(StateNames.FINISHED_SPLITS, StateNames.TOPIC_CLOCK, StateNames.LATE_ROWS))
                .containsExactly("splits", "clock", "rows");
    }

    @Test
    void isSmallEnoughToBeReadOnFlinksPage() {
        assertThat(graph().getJobGraph().getNumberOfVertices()).isLessThanOrEqualTo(10);
    }

    @Test
    void namesTheOperatorsThatKeepStateForWhoStartsTheNextRelease() throws IOException {
        List<String> ids = graph().getStreamNodes().stream()
                .map(StreamNode::getTransformationUID)
                .toList();
        try (InputStream list = LandfallJob.class.getResourceAsStream("/META-INF/landfall/stateful-operators")) {
            assertThat(list).isNotNull();
            assertThat(new String(list.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .contains("watch-inbox", "seal-files")
                    .isSubsetOf(ids);
        }
    }

    @Test
    void rowBatchesNeverLeaveTheirChain() {
        JobGraph graph = graph().getJobGraph();
        List<String> names = new ArrayList<>();
        for (JobVertex vertex : graph.getVertices()) {
            names.add(vertex.getName());
        }
        assertThat(names)
                .anyMatch(name -> name.contains("Parse files")
                        && name.contains("Validate rows")
                        && name.contains("Preprocess rows")
                        && name.contains("Store Parquet"));
    }

    private StreamGraph graph() {
        JobSettings settings = new JobSettings(
                "hdfs://127.0.0.1:1/landfall",
                folder.toString(),
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                1 << 20);
        JobContracts contracts = new JobContracts(() -> Hdfs.connect("hdfs://127.0.0.1:1/landfall"));
        StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment(
                LandfallJob.configuration(settings, Duration.ofSeconds(1)));
        env.setParallelism(2);
        Pipeline.define(
                env,
                settings,
                contracts,
                new Pipeline.Ends(
                        new InboxSource(settings, contracts),
                        handOver -> new RawSource(settings, handOver),
                        CommandFiles.watching(folder),
                        new CollectedEvents()));
        return env.getStreamGraph();
    }
}
