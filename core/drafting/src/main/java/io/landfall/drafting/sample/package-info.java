/** The second step of a draft: reads a sample of each file, finds its table, and asks what the file leaves open. */
@NullMarked
package io.landfall.drafting.sample;

import org.jspecify.annotations.NullMarked;
