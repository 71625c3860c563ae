/** Sends requests to the hosts that contracts may reach, with their secrets. */
@NullMarked
package io.landfall.collect.http;

import org.jspecify.annotations.NullMarked;
