/** The cloud folder that Landfall mounts itself, with rclone. */
@NullMarked
package io.landfall.local.mount;

import org.jspecify.annotations.NullMarked;
