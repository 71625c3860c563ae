/** Untrusted text in messages. */
@NullMarked
package io.landfall.contract.text;

import org.jspecify.annotations.NullMarked;
