/** Main classes of the command line, under their released names. */
@NullMarked
package io.landfall.job.contracts;

import org.jspecify.annotations.NullMarked;
