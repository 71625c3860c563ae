package io.landfall.publish;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.upgrade.notes.UpgradeNotes;
import io.landfall.contract.liveness.Heartbeat;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.publish.cassandra.CassandraTarget;
import io.landfall.publish.folder.FolderTarget;
import io.landfall.publish.ledger.LagNotes;
import io.landfall.publish.ledger.LedgerWatch;
import io.landfall.publish.ledger.PublishLedger;
import io.landfall.publish.ledger.PublishMXBean;
import io.landfall.publish.ledger.TargetLoop;
import io.landfall.publish.postgres.PostgresTarget;
import io.landfall.publish.targets.TargetType;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.JMException;
import javax.management.ObjectName;

/** The process that publishes rows. Each target has a thread of its own, so that none delays another. */
public final class PublishMain {
    private static final int WRONG_SETTINGS = 2;

    private static final List<TargetType> TARGETS =
            List.of(FolderTarget.TYPE, CassandraTarget.TYPE, PostgresTarget.TYPE);

    private PublishMain() {}

    /** Runs until the process is asked to end; whatever is under way then is taken back, and done again later. */
    @SuppressWarnings("SystemOut") // the one clear line for the person who started it
    public static void main(String[] arguments) throws JMException {
        try {
            Settings settings = Settings.of(System.getenv());
            List<Thread> threads = threads(settings);
            UpgradeNotes.start("publish", hdfs(settings));
            threads.forEach(Thread::start);
            Heartbeat.start(threads);
        } catch (InvalidSettingsException e) {
            System.err.println(e.getMessage());
            System.exit(WRONG_SETTINGS);
        }
    }

    /** Registers the metrics, and returns the threads to start. */
    static List<Thread> threads(Settings settings) throws JMException {
        Map<Message, TargetLoop> loops = new LinkedHashMap<>();
        List<Thread> threads = new ArrayList<>();
        WebHdfs hdfs = hdfs(settings);
        LedgerWatch watch = new LedgerWatch(hdfs);
        for (TargetType type : TARGETS) {
            Optional<TargetType.Opener> opener = type.opener().apply(settings);
            if (opener.isPresent()) {
                TargetLoop loop = new TargetLoop(type.name(), new PublishLedger(hdfs(settings)), watch, opener.get());
                loops.put(type.title(), loop);
                threads.add(new Thread(loop, type.name()));
            }
            TargetLoop running = loops.get(type.title());
            PublishMXBean metrics = () -> running == null ? 0 : running.lagSeconds();
            ManagementFactory.getPlatformMBeanServer()
                    .registerMBean(metrics, new ObjectName("io.landfall:type=Publish_" + type.name()));
        }
        threads.add(new Thread(watch, "watch"));
        threads.add(new Thread(new LagNotes(hdfs, loops), "notes"));
        return threads;
    }

    private static WebHdfs hdfs(Settings settings) {
        return WebHdfsFiles.at(settings.uri(Setting.WEBHDFS), settings.uri(Setting.HDFS))
                .hdfs();
    }
}
