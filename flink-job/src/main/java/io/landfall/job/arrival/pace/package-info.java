/** Decides when the inbox is scanned again, on a local disk and in a cloud folder. */
@NullMarked
package io.landfall.job.arrival.pace;

import org.jspecify.annotations.NullMarked;
