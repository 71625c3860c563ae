/** Examines the rows that a layout gives, however it was found, and asks if they don't look like one table. */
@NullMarked
package io.landfall.engine.layout.secondlook;

import org.jspecify.annotations.NullMarked;
