/** The source Kafka topic: ranges of messages, Avro, and the process for windows. */
@NullMarked
package io.landfall.collect.topic;

import org.jspecify.annotations.NullMarked;
