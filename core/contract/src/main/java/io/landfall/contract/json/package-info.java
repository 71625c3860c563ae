/** The JSON configuration of all parts. */
@NullMarked
package io.landfall.contract.json;

import org.jspecify.annotations.NullMarked;
