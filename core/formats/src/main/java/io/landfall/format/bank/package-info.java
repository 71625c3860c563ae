/** The text in which banks and 1C exchange payments. */
@NullMarked
package io.landfall.format.bank;

import org.jspecify.annotations.NullMarked;
