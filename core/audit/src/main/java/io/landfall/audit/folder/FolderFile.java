package io.landfall.audit.folder;

import java.util.Set;

/**
 * One file of a folder, with what people have decided about it.
 *
 * @param scope only rows of one scope can be the same record, such as those of a sender's list of one day
 * @param isEndedByPerson whether a person's answer has ended its rows
 * @param keptBeside the ids of the files beside which a person lets its rows count
 */
public record FolderFile(String id, String scope, FolderRows rows, boolean isEndedByPerson, Set<String> keptBeside) {
    public FolderFile {
        keptBeside = Set.copyOf(keptBeside);
    }
}
