/** How long reports take. */
@NullMarked
package io.landfall.bench.report;

import org.jspecify.annotations.NullMarked;
