/** The authors of saved forms. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.author;

import org.jspecify.annotations.NullMarked;
