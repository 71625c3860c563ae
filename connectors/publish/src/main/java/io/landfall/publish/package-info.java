/** Publishes current rows for other tools. */
@NullMarked
package io.landfall.publish;

import org.jspecify.annotations.NullMarked;
