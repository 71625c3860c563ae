/** What released events mean for their readers. Internal: these types may change in any release. */
@NullMarked
package io.landfall.contract.internal.event;

import org.jspecify.annotations.NullMarked;
