/** Events and commands that the parts exchange on Kafka as CloudEvents. */
@NullMarked
package io.landfall.contract.event;

import org.jspecify.annotations.NullMarked;
