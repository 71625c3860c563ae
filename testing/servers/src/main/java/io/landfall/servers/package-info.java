/** Servers on loopback that the tests of several modules start. */
@NullMarked
package io.landfall.servers;

import org.jspecify.annotations.NullMarked;
