package io.landfall.local.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One machine and the swarm have the same settings, unless a reason is given here. */
class SwarmSettingsTest {
    private static final Path ROOT = Path.of("../..");

    /** Patterns of names without {@code LANDFALL_}, with their reasons. */
    private static final Map<String, String> ONLY_ON_ONE_MACHINE = Map.of(
            "PORT_.*|SPARK_UI_PORT", "each container has an address of its own, so no ports collide",
            "HDFS|WEBHDFS|KAFKA|SPARK_MASTER", "these are services of the stack",
            "POSTGRES(_USER|_PASSWORD)?|BOT_DATABASE(_PASSWORD)?", "the stack always runs its own PostgreSQL",
            "POSTGRES_READER_PASSWORD", "the swarm's released name is READER_PASSWORD_FILE",
            "(WEB|POSTGRES)_(CERTIFICATE|KEY)", "TLS_FILE has one certificate for all ports",
            "(WEB|POSTGRES)_LISTEN", "a swarm publishes a port on all addresses of a host",
            "METRICS", "they are always exposed, inside the overlay network");

    private static final Map<String, String> ONLY_ON_A_SWARM = Map.of(
            "MAIN_HOST|ADVERTISE|ENCRYPT", "about several hosts",
            "IMAGES|TAG|RESOLVE|PATIENCE", "about deploying containers",
            "MONITORING", "one machine runs no Prometheus of its own",
            "WEB_USER|WEB_PASSWORD_FILE", "one machine has Flink, Spark and HDFS on loopback only",
            "KAFKA_ADDRESS|KAFKA_PASSWORD_FILE", "one machine has Kafka on loopback only",
            "TLS_FILE|POSTGRES_PORT|READER_PASSWORD_FILE", "one machine has these under other names; see above",
            "OUTBOX_SENTINEL", "a container may start before its host has mounted the outbox");

    @Test
    void theSwarmOffersEverySettingOfOneMachine() throws IOException {
        Set<String> offered = offered();

        assertExplained(
                Stream.of(Setting.values())
                        .filter(setting -> !offered.contains(onSwarm(setting)))
                        .map(Setting::name)
                        .toList(),
                ONLY_ON_ONE_MACHINE);
    }

    @Test
    void oneMachineHasEverySettingOfTheSwarm() throws IOException {
        Set<String> offered = offered();
        Stream.of(Setting.values()).forEach(setting -> offered.remove(onSwarm(setting)));

        assertExplained(List.copyOf(offered), ONLY_ON_A_SWARM);
    }

    @Test
    void theSwarmUsesWhatItOffers() throws IOException {
        assertThat(offered()).isSubsetOf(found("deploy/swarm", ".*", "LANDFALL_(\\w+)"));
    }

    /** The last column has the folders that {@code deploy.sh} gives as configs, not as a variable. */
    @ParameterizedTest
    @CsvSource({
        "flink-job, processing.yml, DATASETS",
        "report-job, reporting.yml, DATASETS|REPORTS",
        "connectors/publish, (database|publish-.*).yml, ''",
        "connectors/collect, collect.*.yml, ''",
        "bot, bot.*.yml, ''"
    })
    void eachServiceGetsTheSettingsThatItsCodeReads(String module, String stackFiles, String copied)
            throws IOException {
        Set<String> offered = offered();
        Set<String> read = found(module + "/src/main/java", ".*\\.java", "\\bSetting\\.([A-Z_]+)\\b");

        assertThat(Stream.of(Setting.values())
                        .filter(setting -> read.contains(setting.name()))
                        .map(SwarmSettingsTest::onSwarm)
                        .filter(name -> offered.contains(name) && !name.matches(copied)))
                .isNotEmpty()
                .isSubsetOf(found("deploy/swarm", stackFiles, "(?m)^ +LANDFALL_(\\w+): .*(\\$\\{|/run/secrets/)"));
    }

    private static void assertExplained(List<String> oneSided, Map<String, String> reasons) {
        assertThat(oneSided.stream().filter(name -> reasons.keySet().stream().noneMatch(name::matches)))
                .as("settings of only one side; add them to the other, or give a reason in this test")
                .isEmpty();
        reasons.forEach((names, reason) ->
                assertThat(oneSided).as("still needed: %s", reason).anyMatch(name -> name.matches(names)));
    }

    private static String onSwarm(Setting setting) {
        return setting.name() + (setting.kind() == Setting.Kind.SECRET ? "_FILE" : "");
    }

    private static Set<String> offered() throws IOException {
        return found("deploy/.env.example", ".*", "(?m)^#?LANDFALL_(\\w+)=");
    }

    private static Set<String> found(String path, String fileNames, String pattern) throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.walk(ROOT.resolve(path))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (String.valueOf(file.getFileName()).matches(fileNames)) {
                    Pattern.compile(pattern)
                            .matcher(Files.readString(file))
                            .results()
                            .forEach(match -> names.add(match.group(1)));
                }
            }
        }
        return names;
    }
}
