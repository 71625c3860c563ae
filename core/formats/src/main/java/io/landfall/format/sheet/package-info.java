/** What all formats of workbooks share: their sheets as typed cells, decoded once. */
@NullMarked
package io.landfall.format.sheet;

import org.jspecify.annotations.NullMarked;
