/** The kinds of runs, and what they print. */
@NullMarked
package io.landfall.chaos.run;

import org.jspecify.annotations.NullMarked;
