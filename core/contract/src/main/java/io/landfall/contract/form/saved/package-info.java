/** Report forms that people build or upload on the page, with their versions on HDFS. */
@NullMarked
package io.landfall.contract.form.saved;

import org.jspecify.annotations.NullMarked;
