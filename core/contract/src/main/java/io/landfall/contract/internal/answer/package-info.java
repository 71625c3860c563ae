/** Answers to doubts that hold from now on. Internal: it carries no promise. */
@NullMarked
package io.landfall.contract.internal.answer;

import org.jspecify.annotations.NullMarked;
