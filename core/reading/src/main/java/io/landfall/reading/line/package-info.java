/** Which lines below a header are rows: the signs of each line, their weights, the best whole reading, its doubts and its checks. */
@NullMarked
package io.landfall.reading.line;

import org.jspecify.annotations.NullMarked;
