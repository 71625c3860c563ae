/** Requests that can't be carried out. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.refusal;

import org.jspecify.annotations.NullMarked;
