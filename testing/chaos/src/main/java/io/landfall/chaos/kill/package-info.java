/** Which processes are killed, and when. */
@NullMarked
package io.landfall.chaos.kill;

import org.jspecify.annotations.NullMarked;
