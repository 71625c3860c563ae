/** A dataset as a history of changes, and the state that they fold into. Internal: these types may change in any release. */
@NullMarked
package io.landfall.contract.internal.history;

import org.jspecify.annotations.NullMarked;
