/** A main class of releases up to 1.3. */
@NullMarked
package io.landfall.engine.worker;

import org.jspecify.annotations.NullMarked;
