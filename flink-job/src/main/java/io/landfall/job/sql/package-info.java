/** A main class of release 1.0. */
@NullMarked
package io.landfall.job.sql;

import org.jspecify.annotations.NullMarked;
