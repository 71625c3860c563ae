/** What a proposed contract knows of its files. */
@NullMarked
package io.landfall.contract.internal.proposal;

import org.jspecify.annotations.NullMarked;
