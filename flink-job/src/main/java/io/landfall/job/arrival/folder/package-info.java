/** Lists the mounted inbox folder. */
@NullMarked
package io.landfall.job.arrival.folder;

import org.jspecify.annotations.NullMarked;
