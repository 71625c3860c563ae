package io.landfall.bot.state.file;

import io.landfall.contract.event.EventType;

/** The stages that people see, in their order. */
public enum FileStage {
    ARRIVED(EventType.FILE_ARRIVED),
    LANDED(EventType.FILE_LANDED),
    VALIDATED(EventType.FILE_VALIDATED),
    PREPROCESSED(EventType.FILE_PREPROCESSED),
    SEALED(EventType.FILE_SEALED);

    private final EventType reachedBy;

    FileStage(EventType reachedBy) {
        this.reachedBy = reachedBy;
    }

    /** The event that ends the stage. */
    public EventType reachedBy() {
        return reachedBy;
    }

    /** Key of the text for what happens during the stage. */
    public String doing() {
        return "doing." + name();
    }

    /** Key of the text for what has happened after it. */
    public String done() {
        return "stage." + name();
    }
}
