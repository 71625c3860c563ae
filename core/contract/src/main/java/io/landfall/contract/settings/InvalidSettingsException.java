package io.landfall.contract.settings;

import java.util.List;

/** One or more settings are invalid. The message has one line for each: name, value and what is permitted. */
public final class InvalidSettingsException extends RuntimeException {

    /** Creates the exception with one line for each invalid setting. */
    public InvalidSettingsException(List<String> problems) {
        super(String.join("\n", problems));
    }
}
