/** Commands that propose, check, try and accept contracts. */
@NullMarked
package io.landfall.job.control.contracts;

import org.jspecify.annotations.NullMarked;
