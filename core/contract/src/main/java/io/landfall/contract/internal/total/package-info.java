/** How every reader adds up a dataset, and what stands beside a total. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.total;

import org.jspecify.annotations.NullMarked;
