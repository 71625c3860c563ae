/** Tables in web pages. */
@NullMarked
package io.landfall.format.html;

import org.jspecify.annotations.NullMarked;
