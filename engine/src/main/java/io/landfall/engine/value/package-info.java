/** Numbers, dates and words as people write them. */
@NullMarked
package io.landfall.engine.value;

import org.jspecify.annotations.NullMarked;
