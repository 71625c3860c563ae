/** Makes an ordinary form out of what someone chose on the page. */
@NullMarked
package io.landfall.report.plan;

import org.jspecify.annotations.NullMarked;
