package io.landfall.deployer;

import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import java.net.URI;
import java.util.function.Consumer;

/** Clients of a running Landfall's Flink and HDFS, and the address of its Kafka. */
public final class Connections {
    private final FlinkRest flink;
    private final WebHdfs webHdfs;
    private final URI hdfs;
    private final String kafka;

    /**
     * Opens no connection yet.
     *
     * @param flink the JobManager's REST address
     * @param webHdfs the NameNode's HTTP address
     * @param hdfs Landfall's root on HDFS
     * @param kafka bootstrap servers
     */
    public Connections(JsonHttpClient http, URI flink, URI webHdfs, URI hdfs, String kafka) {
        this.flink = new FlinkRest(http, flink);
        this.webHdfs = new WebHdfs(http, webHdfs, hdfs.getPath());
        this.hdfs = hdfs;
        this.kafka = kafka;
    }

    public FlinkRest flink() {
        return flink;
    }

    /** Landfall's root on HDFS. */
    public WebHdfs webHdfs() {
        return webHdfs;
    }

    public String kafka() {
        return kafka;
    }

    /**
     * The streaming job.
     *
     * @param log takes a line for each thing that an admin should know
     */
    public JobControl job(Consumer<String> log) {
        return new JobControl(flink, webHdfs, hdfs, log);
    }
}
