package io.landfall.cli.context;

import io.landfall.contract.settings.Setting;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Environment;
import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.LocalInstallation;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the commands of the local run work with.
 *
 * @param home the built tree
 * @param environment the environment of the process
 * @param terminal where it writes
 */
public record LocalContext(Home home, Map<String, String> environment, Terminal terminal) {

    public LocalContext {
        environment = Map.copyOf(environment);
    }

    /** For the verbs that also work on a swarm. */
    public CommandContext commands() {
        return new CommandContext(terminal, () -> new LocalInstallation(system()));
    }

    /** For the verbs that use the engine. */
    public ToolContext tools() throws IOException {
        Environment settings = Environment.read(home, environment);
        return ToolContext.of(
                settings.path(Setting.DATASETS), settings.path(Setting.REPORTS), settings.text(Setting.HDFS), terminal);
    }

    /** PostgreSQL with the rows; {@code ownUser} logs in if it is that of the local run. */
    public Login postgres(String ownUser) throws IOException {
        Environment settings = Environment.read(home, environment);
        return switch (settings.text(Setting.POSTGRES)) {
            case "off" -> throw Refusal.broken("LANDFALL_POSTGRES is off, so that there are no tables to ask");
            case "" ->
                new Login(
                        "jdbc:postgresql://127.0.0.1:" + settings.text(Setting.PORT_POSTGRES) + "/landfall",
                        ownUser,
                        settings.path(Setting.VAR).resolve("postgres/" + ownUser + "-password"));
            default ->
                new Login(
                        settings.text(Setting.POSTGRES),
                        settings.text(Setting.POSTGRES_USER),
                        settings.path("LANDFALL_POSTGRES_PASSWORD_FILE", "var/secrets/postgres-password"));
        };
    }

    /** Cassandra, whose address names the user. */
    public Login cassandra() throws IOException {
        Environment settings = Environment.read(home, environment);
        String address = settings.text(Setting.CASSANDRA);
        return new Login(
                address.isEmpty() ? "cassandra://127.0.0.1:" + settings.text(Setting.PORT_CASSANDRA) : address,
                "",
                settings.path("LANDFALL_CASSANDRA_PASSWORD_FILE", "var/secrets/cassandra-password"));
    }

    /** The variables for reports, with absolute paths. */
    public Map<String, String> forReports() throws IOException {
        Environment settings = Environment.read(home, environment);
        Map<String, String> variables = new TreeMap<>(environment);
        List.of(Setting.HDFS, Setting.LANGUAGE).forEach(each -> variables.put(each.variable(), settings.text(each)));
        List.of(Setting.REPORTS, Setting.DATASETS, Setting.OUTBOX)
                .forEach(each ->
                        variables.put(each.variable(), settings.path(each).toString()));
        return variables;
    }

    /** The system that the settings describe, which are read now. */
    public LandfallSystem system() throws IOException {
        LocalSettings settings = LocalSettings.load(home, environment);
        settings.warnings().forEach(terminal::complain);
        return new LandfallSystem(settings);
    }
}
