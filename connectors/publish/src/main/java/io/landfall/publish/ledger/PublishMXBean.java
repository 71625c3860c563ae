package io.landfall.publish.ledger;

/** A target's metrics over JMX; the JMX exporter turns them into Prometheus metrics. */
public interface PublishMXBean {
    /** Seconds since all rows that count were in the target; 0 if it is turned off. */
    double getLagSeconds();
}
