package io.landfall.contract.layout;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Names in the inbox that are no data. */
public final class InboxNames {
    /** Begins the names of the hidden files that an upload makes. */
    public static final String UPLOAD = ".upload-";

    private static final List<String> UNFINISHED = List.of(
            "~",
            ".part",
            ".partial",
            ".filepart",
            ".crdownload",
            ".opdownload",
            ".download",
            ".tmp",
            ".temp",
            ".swp",
            ".swx",
            ".aria2");
    private static final Set<String> OF_THE_SYSTEM = Set.of(
            "desktop.ini",
            "thumbs.db",
            "ehthumbs.db",
            "icon\r",
            "$recycle.bin",
            "system volume information",
            "lost+found",
            "@eadir",
            "__macosx");

    private InboxNames() {}

    /**
     * Whether a file or folder is ignored: it is hidden, a temporary file of a running upload, or metadata of an
     * operating system.
     *
     * @param name last part of a path
     */
    public static boolean isIgnored(String name) {
        if (name.startsWith(".") || name.startsWith("~$")) {
            return true;
        }
        String lower = name.toLowerCase(Locale.ROOT);
        for (String ending : UNFINISHED) { // each scan asks for each file
            if (lower.endsWith(ending)) {
                return true;
            }
        }
        return OF_THE_SYSTEM.contains(lower);
    }

    /** The empty file that release 1.1 puts beside a sender's upload of this length. Later releases only remove it. */
    public static String wholeMarker(String name, long bytes) {
        return UPLOAD + FileRef.idOf("upload", bytes + " " + name) + ".whole";
    }

    /** The empty file beside one in the inbox itself that shows that a person sent it for a new dataset. */
    public static String newMarker(String name) {
        return ".new-" + FileRef.idOf("upload", name);
    }
}
