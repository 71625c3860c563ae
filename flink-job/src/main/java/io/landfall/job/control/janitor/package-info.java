/** Removes debris, expired files and what was withdrawn. */
@NullMarked
package io.landfall.job.control.janitor;

import org.jspecify.annotations.NullMarked;
