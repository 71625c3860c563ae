package io.landfall.deployer.health;

/** The state of the services for Prometheus: 0 running, 1 failing, 2 down. */
public interface ServiceMonitorMXBean {
    /** The streaming job. */
    int getJob();

    /** The report service. */
    int getReport();

    /** The bot. */
    int getBot();

    /** HDFS: 2 if it takes no files. */
    int getHdfs();

    /** The certificate of the web interfaces: 1 if it expires soon, 2 if it has expired. */
    int getCertificate();

    /** The space of the datasets: 1 if one is nearly full, 2 if one is full. */
    int getSpace();

    /** The publisher of rows. */
    int getPublish();

    /** The collector of rows from APIs. */
    int getCollect();
}
