/** Numbers, dates and words as people write them. */
@NullMarked
package io.landfall.format.value;

import org.jspecify.annotations.NullMarked;
