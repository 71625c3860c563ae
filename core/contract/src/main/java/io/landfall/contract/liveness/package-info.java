/** How a service without a port shows the supervisor that it does not hang. */
@NullMarked
package io.landfall.contract.liveness;

import org.jspecify.annotations.NullMarked;
