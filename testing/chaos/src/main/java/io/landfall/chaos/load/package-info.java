/** The work that a system gets during a run. */
@NullMarked
package io.landfall.chaos.load;

import org.jspecify.annotations.NullMarked;
