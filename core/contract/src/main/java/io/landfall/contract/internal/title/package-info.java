/** Values that stand above the header of a table. */
@NullMarked
package io.landfall.contract.internal.title;

import org.jspecify.annotations.NullMarked;
