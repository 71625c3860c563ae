package io.landfall.bot.chat.command;

import io.landfall.contract.command.Role;

/** Something that not everybody may do. */
public interface Permitted {
    /** The least role that may do it. */
    default Role role() {
        return Role.VIEWER;
    }
}
