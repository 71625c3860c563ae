/** How a service shows the deployer that it is ready for the end of the upgrade. */
@NullMarked
package io.landfall.contract.internal.upgrade.notes;

import org.jspecify.annotations.NullMarked;
