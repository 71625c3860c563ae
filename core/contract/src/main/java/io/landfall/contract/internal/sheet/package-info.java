/** A file as a grid, and what people say about its layout. */
@NullMarked
package io.landfall.contract.internal.sheet;

import org.jspecify.annotations.NullMarked;
