/** Tables of dBase and FoxPro. */
@NullMarked
package io.landfall.format.dbf;

import org.jspecify.annotations.NullMarked;
