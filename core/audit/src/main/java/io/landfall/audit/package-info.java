/**
 * Compares the cells of a file with the rows that were read from it. It gets no roles, scores or verdicts of the reader, and the build
 * does not let it depend on one. Start reading at {@link io.landfall.audit.Audit}.
 */
@NullMarked
package io.landfall.audit;

import org.jspecify.annotations.NullMarked;
