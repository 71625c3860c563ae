/** What means are weighted by. */
@NullMarked
package io.landfall.contract.internal.weight;

import org.jspecify.annotations.NullMarked;
