/** Results of questions as files that people open. */
@NullMarked
package io.landfall.publish.table;

import org.jspecify.annotations.NullMarked;
