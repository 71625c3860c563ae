/** Shows a file as Landfall reads it, and turns what people point at into marks. */
@NullMarked
package io.landfall.drafting.view;

import org.jspecify.annotations.NullMarked;
