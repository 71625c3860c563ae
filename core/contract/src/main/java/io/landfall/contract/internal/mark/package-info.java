/** What people said about the layout of files, as contracts keep it. */
@NullMarked
package io.landfall.contract.internal.mark;

import org.jspecify.annotations.NullMarked;
