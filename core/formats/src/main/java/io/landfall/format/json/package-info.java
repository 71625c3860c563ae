/** JSON lines and JSON arrays. */
@NullMarked
package io.landfall.format.json;

import org.jspecify.annotations.NullMarked;
