/** Takes contracts of earlier releases to a series. Internal: these types may change in any release. */
@NullMarked
package io.landfall.contract.internal.preset;

import org.jspecify.annotations.NullMarked;
