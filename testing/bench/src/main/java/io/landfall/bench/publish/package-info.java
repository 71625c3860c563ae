/** How long rows take into PostgreSQL. */
@NullMarked
package io.landfall.bench.publish;

import org.jspecify.annotations.NullMarked;
