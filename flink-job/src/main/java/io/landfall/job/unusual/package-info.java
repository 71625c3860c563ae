/** Compares the files that are being sealed with their neighbours in their dataset. */
@NullMarked
package io.landfall.job.unusual;

import org.jspecify.annotations.NullMarked;
