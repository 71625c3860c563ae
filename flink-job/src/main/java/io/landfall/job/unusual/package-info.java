/** Compares the files that are being sealed with the earlier ones of their dataset. */
@NullMarked
package io.landfall.job.unusual;

import org.jspecify.annotations.NullMarked;
