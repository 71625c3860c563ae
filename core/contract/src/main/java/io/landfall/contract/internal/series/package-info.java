/** How the files of a dataset relate. Internal: these types may change in any release. */
@NullMarked
package io.landfall.contract.internal.series;

import org.jspecify.annotations.NullMarked;
