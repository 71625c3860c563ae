/** Datasets whose files are runs of a measuring system. */
@NullMarked
package io.landfall.contract.internal.recording;

import org.jspecify.annotations.NullMarked;
