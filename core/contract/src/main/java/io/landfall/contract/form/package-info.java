/** Report forms, which people write as folders with a Word template and queries. */
@NullMarked
package io.landfall.contract.form;

import org.jspecify.annotations.NullMarked;
