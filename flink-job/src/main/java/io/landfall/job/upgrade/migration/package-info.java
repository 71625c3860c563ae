/** Migrates the data of Landfall 0.1. No other package of the job knows that format. */
@NullMarked
package io.landfall.job.upgrade.migration;

import org.jspecify.annotations.NullMarked;
