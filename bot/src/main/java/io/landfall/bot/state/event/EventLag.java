package io.landfall.bot.state.event;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** How far the bot is behind Kafka, by the metrics of its consumers. */
public final class EventLag {
    private static final String CONSUMERS = "kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*";

    private EventLag() {}

    /** The most events of a partition that were not read a moment ago. */
    public static long events() {
        MBeanServer metrics = ManagementFactory.getPlatformMBeanServer();
        long most = 0;
        try {
            for (ObjectName consumer : metrics.queryNames(new ObjectName(CONSUMERS), null)) {
                // It is not a number as long as nothing was read.
                most = Math.max(most, ((Double) metrics.getAttribute(consumer, "records-lag-max")).longValue());
            }
        } catch (JMException e) {
            throw new IllegalStateException("the consumers' metrics can't be read", e);
        }
        return most;
    }
}
