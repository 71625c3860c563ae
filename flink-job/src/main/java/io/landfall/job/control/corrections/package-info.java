/** The commands that list, correct and drop rejected rows. */
@NullMarked
package io.landfall.job.control.corrections;

import org.jspecify.annotations.NullMarked;
