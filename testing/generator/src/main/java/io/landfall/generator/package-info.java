/** Test data: large tables with known answers, and archives made to do harm. */
@NullMarked
package io.landfall.generator;

import org.jspecify.annotations.NullMarked;
