/** Who sends the files of a dataset, and how their files are recognised. */
@NullMarked
package io.landfall.contract.sender;

import org.jspecify.annotations.NullMarked;
