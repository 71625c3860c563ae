/** Main classes of the command line, under their released names. */
@NullMarked
package io.landfall.publish;

import org.jspecify.annotations.NullMarked;
