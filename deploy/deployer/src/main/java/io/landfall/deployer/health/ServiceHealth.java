package io.landfall.deployer.health;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.message.Message;

/**
 * How a service is.
 *
 * @param detail what was seen, and what to do about it; for people
 */
record ServiceHealth(ServiceState state, Message detail) {}
