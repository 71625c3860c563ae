package io.landfall.deployer.kafka;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** What an external user of the broker may do: write and read topics with data, but no commands, events or offsets of Landfall. */
public final class TopicPermissions {
    private static final String OWN_PREFIX = "landfall";
    private static final String KAFKA_PREFIX = "__";

    private TopicPermissions() {}

    /**
     * Gives a user these permissions; doing so again changes nothing.
     *
     * @throws IOException if the broker does not answer, or checks no permissions
     */
    public static void grant(String bootstrapServers, String user) throws IOException, InterruptedException {
        List<AclBinding> denied = List.of(
                deny(user, ResourceType.TOPIC, OWN_PREFIX),
                deny(user, ResourceType.TOPIC, KAFKA_PREFIX),
                deny(user, ResourceType.GROUP, OWN_PREFIX));
        List<AclBinding> allowed = List.of(
                allow(user, ResourceType.TOPIC, AclOperation.WRITE),
                allow(user, ResourceType.TOPIC, AclOperation.READ),
                allow(user, ResourceType.GROUP, AclOperation.READ));
        try (Admin admin = KafkaClients.admin(bootstrapServers)) {
            admin.createAcls(denied).all().get(); // first, so that the user never has more
            admin.createAcls(allowed).all().get();
        } catch (ExecutionException | KafkaException e) {
            throw new IOException(
                    "the broker at " + bootstrapServers + " takes no permissions for " + user + ": " + e.getMessage(),
                    e);
        }
    }

    private static AclBinding deny(String user, ResourceType type, String prefix) {
        return new AclBinding(
                new ResourcePattern(type, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, "*", AclOperation.ALL, AclPermissionType.DENY));
    }

    private static AclBinding allow(String user, ResourceType type, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, ResourcePattern.WILDCARD_RESOURCE, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }
}
