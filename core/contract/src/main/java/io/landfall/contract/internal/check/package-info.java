/** The checks of a file as people and programs see them. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.check;

import org.jspecify.annotations.NullMarked;
