/** The source HTTP API: which requests are due, for each period and page, and what was answered. */
@NullMarked
package io.landfall.collect.api;

import org.jspecify.annotations.NullMarked;
