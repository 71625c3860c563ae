package io.landfall.job;

import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.DFSTestUtil;
import org.apache.hadoop.hdfs.MiniDFSCluster;

/** A NameNode and a DataNode on loopback, for tests of this module. */
public final class RealHdfs implements AutoCloseable {
    private final MiniDFSCluster cluster;

    private RealHdfs(MiniDFSCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts both with their data in this folder. */
    public static RealHdfs start(java.nio.file.Path folder) throws IOException {
        Configuration configuration = new Configuration();
        configuration.set(MiniDFSCluster.HDFS_MINIDFS_BASEDIR, folder.toString());
        configuration.setBoolean("dfs.namenode.redundancy.considerLoad", false);
        MiniDFSCluster cluster =
                new MiniDFSCluster.Builder(configuration).numDataNodes(1).build();
        cluster.waitActive();
        return new RealHdfs(cluster);
    }

    /** Root URI for a test. */
    public String root() {
        return "hdfs://127.0.0.1:" + cluster.getNameNodePort() + "/landfall";
    }

    /** The file system. */
    public FileSystem files() throws IOException {
        return cluster.getFileSystem();
    }

    /** The root folder of a snapshot. Tests search there, since a running job renames and removes files all the time. */
    public Path snapshot() throws IOException {
        Path all = new Path("/");
        cluster.getFileSystem().allowSnapshot(all);
        return files().createSnapshot(all, "s" + System.nanoTime());
    }

    /** Destroys the bytes of a file's first block on the DataNode. */
    public void corrupt(String below) throws IOException {
        cluster.corruptBlockOnDataNodes(DFSTestUtil.getFirstBlock(files(), new Path(root() + "/" + below)));
    }

    @Override
    public void close() {
        cluster.shutdown(true);
    }
}
