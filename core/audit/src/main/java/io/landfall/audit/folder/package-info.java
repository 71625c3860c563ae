/**
 * Compares the rows that have stopped counting in a folder with those that count. It gets values, and no pairs or verdicts of the code
 * that ended the rows. Start reading at {@link io.landfall.audit.folder.FolderAudit}.
 */
@NullMarked
package io.landfall.audit.folder;

import org.jspecify.annotations.NullMarked;
