/** How long messages take into PostgreSQL. */
@NullMarked
package io.landfall.bench.topic;

import org.jspecify.annotations.NullMarked;
