/** Records of all formats: readers pass them on as text in the contract's declared format. */
@NullMarked
package io.landfall.format.record;

import org.jspecify.annotations.NullMarked;
