package io.landfall.publish;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.management.JMException;
import javax.management.ObjectName;

/** The process that publishes rows: into PostgreSQL, and as files beside the reports. */
public final class PublishMain {
    private static final int WRONG_SETTINGS = 2;

    /** A value of the setting for PostgreSQL. */
    private static final String OFF = "off";

    private PublishMain() {}

    /** Runs until the process is asked to end; whatever is under way then is taken back, and done again later. */
    @SuppressWarnings("SystemOut") // the one clear line for the person who started it
    public static void main(String[] arguments) throws JMException {
        try {
            run(Settings.of(System.getenv()));
        } catch (InvalidSettingsException e) {
            System.err.println(e.getMessage());
            System.exit(WRONG_SETTINGS);
        }
    }

    private static void run(Settings settings) throws JMException {
        String url = settings.text(Setting.POSTGRES);
        Optional<TargetLoop> database = url.isEmpty() || url.equals(OFF)
                ? Optional.empty()
                : Optional.of(new TargetLoop(
                        "publish",
                        ledger(settings),
                        () -> PostgresTarget.open(
                                url, login(settings), settings.text(Setting.POSTGRES_READER_PASSWORD))));
        TargetLoop files = new TargetLoop(
                "files",
                ledger(settings),
                () -> new FolderTarget(settings.path(Setting.OUTBOX), settings.text(Setting.LANGUAGE)));
        String cassandra = settings.text(Setting.CASSANDRA);
        Map<Message, TargetLoop> loops = new LinkedHashMap<>(Map.of(FolderTarget.TITLE, files));
        if (!cassandra.isEmpty()) {
            CassandraAddress address = CassandraAddress.of(cassandra, settings.text(Setting.CASSANDRA_PASSWORD));
            TargetLoop rows = new TargetLoop("cassandra", ledger(settings), () -> new CassandraTarget(address));
            loops.put(CassandraTarget.TITLE, rows);
            new Thread(rows, "cassandra").start();
        }
        ManagementFactory.getPlatformMBeanServer()
                .registerMBean(
                        new Lags(database, files, Optional.ofNullable(loops.get(CassandraTarget.TITLE))),
                        new ObjectName("io.landfall:type=Publish"));
        database.ifPresent(loop -> new Thread(loop, "database").start());
        new Thread(files, "files").start();
        database.ifPresent(loop -> loops.put(PostgresTarget.TITLE, loop));
        new Thread(new LagNotes(hdfs(settings), loops), "notes").start();
    }

    private static PublishLedger ledger(Settings settings) {
        return new PublishLedger(hdfs(settings));
    }

    private static WebHdfs hdfs(Settings settings) {
        return WebHdfsFiles.at(settings.uri(Setting.WEBHDFS), settings.uri(Setting.HDFS))
                .hdfs();
    }

    private static Properties login(Settings settings) {
        Properties login = new Properties();
        login.setProperty("user", settings.text(Setting.POSTGRES_USER));
        login.setProperty("password", settings.text(Setting.POSTGRES_PASSWORD));
        return login;
    }

    private record Lags(Optional<TargetLoop> database, TargetLoop files, Optional<TargetLoop> cassandra)
            implements PublishMXBean {
        @Override
        public double getDatabaseLagSeconds() {
            return database.map(TargetLoop::lagSeconds).orElse(0.0);
        }

        @Override
        public double getFilesLagSeconds() {
            return files.lagSeconds();
        }

        @Override
        public double getCassandraLagSeconds() {
            return cassandra.map(TargetLoop::lagSeconds).orElse(0.0);
        }
    }
}
