/** What only upgrades from earlier releases need. */
@NullMarked
package io.landfall.job.upgrade;

import org.jspecify.annotations.NullMarked;
