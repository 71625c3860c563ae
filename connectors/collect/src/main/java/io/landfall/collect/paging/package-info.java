/** Follows the pages of an answer and joins their rows. */
@NullMarked
package io.landfall.collect.paging;

import org.jspecify.annotations.NullMarked;
