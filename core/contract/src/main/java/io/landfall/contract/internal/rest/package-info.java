/** How a process without work agrees with its supervisor to rest. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.rest;

import org.jspecify.annotations.NullMarked;
