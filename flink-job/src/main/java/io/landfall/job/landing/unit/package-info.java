/** Lands a claimed unit: examines its copies, finds duplicates, and writes its manifest. */
@NullMarked
package io.landfall.job.landing.unit;

import org.jspecify.annotations.NullMarked;
