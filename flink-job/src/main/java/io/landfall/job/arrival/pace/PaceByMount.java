package io.landfall.job.arrival.pace;

import io.landfall.contract.internal.cloud.Announcements;
import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.job.config.JobSettings;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the pace for the inbox's file system. A cloud may be mounted after the job has started. */
public final class PaceByMount implements Supplier<ScanPace> {
    private static final Logger LOG = LoggerFactory.getLogger(PaceByMount.class);

    private final String root;
    private final CloudFolder inbox;
    private final ScanPace disk;
    private final ScanPace cloud;
    private @Nullable Hdfs hdfs;

    public PaceByMount(JobSettings settings, AnnouncedFiles uploads) {
        this.root = settings.hdfs();
        this.inbox = new CloudFolder(Path.of(settings.inbox()));
        Path folder = Path.of(settings.inbox());
        this.disk = new UploadWatch(folder, new DiskPace(folder, settings.settle(), SteadyTime::now), uploads::takeNew);
        this.cloud = new CloudPace(settings.listingsPerHour(), settings.settle(), this::announced, SteadyTime::now);
    }

    @Override
    public ScanPace get() {
        if (!inbox.isCloud()) {
            return disk;
        }
        disk.close();
        return cloud;
    }

    private List<String> announced() {
        List<String> names = List.of();
        try {
            if (hdfs == null) {
                hdfs = Hdfs.connect(root);
            }
            names = hdfs.names(Announcements.FOLDER).stream()
                    .filter(name -> !name.contains(".")) // still being written
                    .toList();
            for (String name : names) {
                hdfs.delete(Announcements.FOLDER + "/" + name);
            }
        } catch (IOException e) {
            LOG.warn("can't look for announced uploads; the next scan tries again: {}", e.toString());
        }
        return names;
    }
}
