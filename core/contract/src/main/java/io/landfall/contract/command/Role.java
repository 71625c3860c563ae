package io.landfall.contract.command;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a person may do. Each role may also do what those before it may. */
public enum Role {
    /** Sees files and reports, and asks for reports. */
    VIEWER,
    /** Sends and corrects files, accepts contracts, withdraws files. */
    SENDER,
    /** Changes the system, and lets people in. */
    ADMIN;

    /** Its name as people write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The role with this name, whatever its case. */
    public static Optional<Role> of(String word) {
        return Arrays.stream(values())
                .filter(role -> role.word().equals(word.toLowerCase(Locale.ROOT)))
                .findFirst();
    }
}
