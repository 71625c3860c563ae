/** XML from outside, and documents in which one element repeats. */
@NullMarked
package io.landfall.format.xml;

import org.jspecify.annotations.NullMarked;
