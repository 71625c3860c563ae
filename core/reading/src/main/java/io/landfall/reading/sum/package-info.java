/** The arithmetic of a table: which lines are the sums of others, and whether a stated total agrees. It sees no words. */
@NullMarked
package io.landfall.reading.sum;

import org.jspecify.annotations.NullMarked;
