package io.landfall.collect.topic;

import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.source.TopicSource;
import io.landfall.contract.text.UntrustedText;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;

/** Explains why a topic can't be read. */
final class KafkaProblem {
    private static final int MAX_ERROR_LENGTH = 200;

    private KafkaProblem() {}

    static Message of(KafkaException problem, TopicSource source, String broker) {
        String setting = Setting.TOPIC_LOGINS.variable();
        if (problem instanceof SslAuthenticationException) {
            return Message.of("collect.broker-certificate")
                    .with("broker", broker)
                    .with("error", cause(problem))
                    .with("setting", setting);
        }
        if (problem instanceof AuthenticationException) {
            return Message.of("collect.broker-login")
                    .with("broker", broker)
                    .with("error", cause(problem))
                    .with("setting", setting);
        }
        if (problem instanceof AuthorizationException) {
            return Message.of("collect.topic-forbidden").with("topic", source.topic());
        }
        if (!(problem instanceof TimeoutException)) {
            return Message.of("collect.topic-unreadable")
                    .with("topic", source.topic())
                    .with("error", cause(problem));
        }
        // A broker that wants a login, or no TLS, only closes the connection.
        return source.broker().equals(TopicSource.OWN)
                ? Message.of("collect.kafka-down").with("broker", broker)
                : Message.of("collect.broker-silent").with("broker", broker).with("setting", setting);
    }

    private static String cause(Throwable problem) {
        Throwable inner = problem.getCause();
        return inner == null
                ? UntrustedText.line(String.valueOf(problem.getMessage()), MAX_ERROR_LENGTH)
                : cause(inner);
    }
}
