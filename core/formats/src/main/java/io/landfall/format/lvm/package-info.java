/** LabVIEW's measurement text. */
@NullMarked
package io.landfall.format.lvm;

import org.jspecify.annotations.NullMarked;
