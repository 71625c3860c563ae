/** Where rows come from other than files in the inbox. */
@NullMarked
package io.landfall.contract.source;

import org.jspecify.annotations.NullMarked;
