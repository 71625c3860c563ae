/** A Landfall of the run's own, whose processes are restarted when they end. */
@NullMarked
package io.landfall.chaos.system;

import org.jspecify.annotations.NullMarked;
