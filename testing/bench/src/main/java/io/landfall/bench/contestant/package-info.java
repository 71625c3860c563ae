/** The programs that are compared. Each is a warm process that receives cases to run and answers each in one line. */
@NullMarked
package io.landfall.bench.contestant;

import org.jspecify.annotations.NullMarked;
