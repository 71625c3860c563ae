package io.landfall.collect;

import io.landfall.collect.handover.CommandTopic;
import io.landfall.collect.handover.CommandsOnBroker;
import io.landfall.collect.login.Logins;
import io.landfall.collect.topic.Brokers;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.servers.KafkaBroker;
import java.time.Clock;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Adds a real broker, which also carries the commands to the job. */
@Tag("heavy")
public abstract class BrokerFixture extends CollectorFixture {
    @SuppressWarnings("NullAway.Init") // set by the extension
    protected static KafkaBroker broker;

    @SuppressWarnings("NullAway.Init") // set by the extension
    protected static SharedBroker shared;

    @RegisterExtension
    static final BeforeAllCallback STARTS_BROKER = context -> {
        shared = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).computeIfAbsent(SharedBroker.class);
        broker = shared.broker();
    };

    @Override
    final CommandTopic commandTopic() {
        return new CommandsOnBroker(broker.address());
    }

    /** Collects in the background, as the collector's process does. */
    protected final void collect(DatasetContract contract) {
        collect(contract, new Brokers(broker.address(), Set.of(), Logins.of("")));
    }

    protected final void collect(DatasetContract contract, Brokers brokers) {
        CollectDataset.Means means = new CollectDataset.Means(job, client, brokers, new AtomicInteger(1));
        start(new CollectDataset(contract, Instant.EPOCH, hdfs, means, Clock.systemUTC()));
    }
}
