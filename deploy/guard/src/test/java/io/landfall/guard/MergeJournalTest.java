package io.landfall.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Set;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("heavy")
class MergeJournalTest {
    @Test
    @Timeout(300)
    void writersGoOnAndARestartNeedsNoOldEdits(@TempDir File folder) throws Exception {
        Configuration configuration = new Configuration();
        configuration.set("dfs.namenode.plugins", MergeJournal.class.getName());
        configuration.set("dfs.namenode.checkpoint.txns", "10");
        configuration.set("dfs.namenode.checkpoint.check.period", "1s");
        configuration.set("dfs.namenode.num.extra.edits.retained", "0");
        try (MiniDFSCluster cluster = new MiniDFSCluster.Builder(configuration, folder).build()) {
            FileSystem files = cluster.getFileSystem();
            Set<Long> images = new HashSet<>();
            int written = 0;
            try (FSDataOutputStream open = files.create(new Path("/open"))) {
                open.write(1);
                open.hflush();
                while (images.size() < 4) {
                    try (OutputStream out = files.create(new Path("/many/" + written++))) {
                        out.write(7);
                    }
                    images.add(cluster.getNamesystem().getFSImage().getMostRecentCheckpointTxId());
                }
                open.write(2);
            }

            assertThat(new File(new File(cluster.getNameDirs(0).iterator().next()), "current").list())
                    .isNotEmpty()
                    .noneMatch(name -> name.matches("fsimage_0+|edits_0+1-.*"));
            cluster.restartNameNode();
            assertThat(files.listStatus(new Path("/many"))).hasSize(written).allMatch(file -> file.getLen() == 1);
            try (InputStream in = files.open(new Path("/open"))) {
                assertThat(in.readAllBytes()).containsExactly(1, 2);
            }
        }
    }
}
