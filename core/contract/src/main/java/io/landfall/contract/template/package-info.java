/** What the writer and the reader of a dataset's template agree on. */
@NullMarked
package io.landfall.contract.template;

import org.jspecify.annotations.NullMarked;
