/** The files of certificates and keys. */
@NullMarked
package io.landfall.contract.internal.tls;

import org.jspecify.annotations.NullMarked;
