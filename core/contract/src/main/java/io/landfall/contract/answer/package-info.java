/** Questions that files wait with, and the answers that are kept. */
@NullMarked
package io.landfall.contract.answer;

import org.jspecify.annotations.NullMarked;
