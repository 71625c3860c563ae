/** Finds out whether two files hold the same delivery, and how their rows differ. */
@NullMarked
package io.landfall.engine.likeness;

import org.jspecify.annotations.NullMarked;
