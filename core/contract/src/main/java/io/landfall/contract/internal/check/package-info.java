/** The checks of a file, as a list for people and for programs. */
@NullMarked
package io.landfall.contract.internal.check;

import org.jspecify.annotations.NullMarked;
