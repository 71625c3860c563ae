/** Messages for people: a code with named values, which becomes a sentence in the reader's language. */
@NullMarked
package io.landfall.contract.message;

import org.jspecify.annotations.NullMarked;
