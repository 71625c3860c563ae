/** A PostgreSQL for one machine, without Docker and without root. */
@NullMarked
package io.landfall.publish.server;

import org.jspecify.annotations.NullMarked;
