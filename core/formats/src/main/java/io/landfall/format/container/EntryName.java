package io.landfall.format.container;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.source.UnreadableFileException;
import java.util.regex.Pattern;

/** Checks the names of files in archives. They are never used as paths, but path traversal indicates an attack. */
final class EntryName {
    private static final Pattern DRIVE = Pattern.compile("[A-Za-z]:.*", Pattern.DOTALL);
    private static final int MAX_TOLD = 120;

    private EntryName() {}

    /** Rejects names that would leave the target folder when the archive is unpacked, on any operating system. */
    static void check(String name) throws UnreadableFileException {
        boolean leaves = name.startsWith("/")
                || name.indexOf('\\') >= 0
                || name.indexOf('\0') >= 0
                || DRIVE.matcher(name).matches();
        for (String part : name.split("/", -1)) {
            leaves |= part.equals("..");
        }
        if (leaves || name.isEmpty()) {
            throw new UnreadableFileException(
                    "unsafe-name", Message.of("zip.unsafe-name").with("name", shown(name)));
        }
    }

    /** Whether a file is metadata of the operating system that created the archive. */
    static boolean isHidden(String name) {
        for (String part : name.split("/", -1)) {
            if (part.startsWith(".") || part.equals("__MACOSX")) {
                return true;
            }
        }
        return false;
    }

    /** The name, shortened for messages. */
    static String shown(String name) {
        return "'" + UntrustedText.line(name, MAX_TOLD) + "'";
    }
}
