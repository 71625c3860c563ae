/** Decides what a file, an answer or a contract changes in a dataset. It writes nothing and reads no clock; start at {@code Decide}. */
@NullMarked
package io.landfall.history.decision;

import org.jspecify.annotations.NullMarked;
