package io.landfall.bot.state.file;

/** How a file can stop waiting without an event of its own. */
public enum WaitEnd {
    /** It was deleted, renamed or moved. */
    LEFT,
    /** It was taken as the companion of another file, or as a file of a new dataset. */
    TAKEN;

    public String textKey() {
        return "wait-end." + name();
    }
}
