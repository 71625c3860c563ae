/** How a contract declares the summary of its numbers. Internal: these types may change in any release. */
@NullMarked
package io.landfall.contract.internal.summary;

import org.jspecify.annotations.NullMarked;
