package io.landfall.contract.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists alerts and metrics. Neither Flink nor JMX keeps a description of a metric, so it is read from the source. */
final class MetricsPage {
    private static final String ENUMERATOR = "flink_jobmanager_job_operator_coordinator_enumerator_";
    private static final String OPERATOR = "flink_taskmanager_job_task_operator_user_";
    private static final Pattern REGISTRATION = Pattern.compile("(?:gauge|counter)\\(\\s*(?:metrics,\\s*)?\"(\\w+)\"");
    private static final Pattern COMMENT = Pattern.compile("// Metric ((?:\\w+_)?(\\w+)[^:]*): (.*)");
    private static final Pattern GETTER = Pattern.compile("(?:/\\*\\* (.*) \\*/\\s+)?\\w+ get(\\w+)\\(\\);");

    private final Markdown page = new Markdown();

    private MetricsPage() {}

    static Markdown generate() throws IOException {
        MetricsPage metrics = new MetricsPage();
        metrics.alerts();
        metrics.ofJob("Files and rows", "event/EventCounts", OPERATOR + "landfall_dataset_");
        metrics.ofJob("The inbox", "arrival/InboxEnumerator", ENUMERATOR);
        metrics.ofJob("The queue", "parsing/QueueMetrics", ENUMERATOR + "landfall_");
        metrics.page.block("## The bot");
        metrics.ofBean("bot", "bot/metrics/BotMXBean", "Bot");
        metrics.page.block("## The publisher");
        metrics.ofBean(
                "connectors/publish",
                "publish/ledger/PublishMXBean",
                "Publish_database",
                "Publish_files",
                "Publish_cassandra");
        metrics.page.block("## Services").block("The deployer reports 0 for running, 1 for failing, and 2 for down.");
        metrics.ofBean("deploy/deployer", "deployer/health/ServiceMonitorMXBean", "service");
        return metrics.page;
    }

    private void alerts() throws IOException {
        List<JsonNode> alerts = yaml("monitoring/alerts.yml").findParents("alert");
        page.block("## Alerts")
                .block("The level `page` needs an admin now, and `warning` today.")
                .table("alert", "level", "when", "what to do");
        for (JsonNode alert : alerts) {
            page.row(
                    Markdown.code(alert.get("alert").asText()),
                    alert.requiredAt("/labels/severity").asText(),
                    alert.requiredAt("/annotations/description").asText(),
                    alert.requiredAt("/annotations/action").asText());
        }
    }

    private void ofJob(String heading, String type, String prefix) throws IOException {
        String source = source("flink-job", "job/" + type);
        String withJoinedComments = source.replaceAll("\n +//(?! Metric )", "");
        List<MatchResult> comments =
                COMMENT.matcher(withJoinedComments).results().toList();
        assertThat(comments.stream().map(comment -> comment.group(2)))
                .as("each metric of %s needs a comment: // Metric name{labels}: Meaning.", type)
                .isNotEmpty()
                .containsExactlyElementsOf(REGISTRATION
                        .matcher(source)
                        .results()
                        .map(call -> call.group(1))
                        .toList());
        page.block("## " + heading)
                .block("These names begin with:")
                .block("```text\n" + prefix + "\n```")
                .table("metric", "meaning");
        comments.forEach(comment -> page.row(Markdown.code(comment.group(1)), comment.group(3)));
    }

    private void ofBean(String module, String type, String... beans) throws IOException {
        page.table("metric", "meaning");
        for (MatchResult getter : GETTER.matcher(source(module, type)).results().toList()) {
            assertThat(getter.group(1))
                    .as("one line of Javadoc for %s", getter.group())
                    .isNotBlank();
            String attribute = getter.group(2).replaceAll("\\B[A-Z]", "_$0").toLowerCase(Locale.ROOT);
            for (String bean : beans) {
                page.row(Markdown.code(exported("io.landfall<type=" + bean + "><>" + attribute)), getter.group(1));
            }
        }
    }

    /** The name and labels that the first matching rule of the JMX exporter gives. */
    private static String exported(String attribute) throws IOException {
        for (JsonNode rule : yaml("images/base/rootfs/opt/landfall/jmx.yml").get("rules")) {
            Matcher match = Pattern.compile(rule.get("pattern").asText()).matcher(attribute);
            if (match.matches()) {
                String labels = rule.path("labels")
                        .propertyStream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .collect(Collectors.joining(", "));
                return match.replaceFirst(rule.get("name").asText() + (labels.isEmpty() ? "" : "{" + labels + "}"))
                        .toLowerCase(Locale.ROOT);
            }
        }
        throw new AssertionError("jmx.yml does not export " + attribute);
    }

    private static String source(String module, String type) throws IOException {
        return Files.readString(Path.of("../..", module, "src/main/java/io/landfall", type + ".java"));
    }

    private static JsonNode yaml(String path) throws IOException {
        return new YAMLMapper().readTree(Path.of("../../deploy", path).toFile());
    }
}
