package io.landfall.bot.state.file;

import io.landfall.contract.event.EventData.FileFailed;

/** Why a file was not stored, as far as the bot treats the reasons of its event differently. */
public enum FailureKind {
    COPY,
    /** A person answered that it shall not be read. */
    REFUSED,
    NO_DATE,
    TOO_MANY_REJECTED,
    OTHER;

    static FailureKind of(FileFailed failure) {
        return switch (failure.reason()) {
            case "duplicate" -> COPY;
            case "refused" -> REFUSED;
            case "no-date" -> NO_DATE;
            case "too-many-rejected" -> TOO_MANY_REJECTED;
            default -> OTHER;
        };
    }
}
