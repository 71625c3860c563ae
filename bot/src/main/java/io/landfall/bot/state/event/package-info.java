/** Events from and to Kafka; each is processed once. */
@NullMarked
package io.landfall.bot.state.event;

import org.jspecify.annotations.NullMarked;
