/** Lets a file that was sent again take the place of the earlier one; see decision 060. */
@NullMarked
package io.landfall.job.sealing.replacement;

import org.jspecify.annotations.NullMarked;
