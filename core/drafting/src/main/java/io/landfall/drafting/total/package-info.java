/** The fifth step of a draft: which columns are added up, their signs, and the lines and formulas of a form. */
@NullMarked
package io.landfall.drafting.total;

import org.jspecify.annotations.NullMarked;
