/** The third step of a draft: joins the fields of all files into columns, with their headers and spellings. */
@NullMarked
package io.landfall.drafting.column;

import org.jspecify.annotations.NullMarked;
