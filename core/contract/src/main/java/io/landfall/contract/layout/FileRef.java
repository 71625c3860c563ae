package io.landfall.contract.layout;

import io.landfall.contract.text.NameSpellings;
import io.landfall.contract.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names one generation of one file.
 *
 * @param fileId 16 hex digits made of dataset and name, the same for all generations of a file
 * @param generation 1 for the first content seen under the name, one more for each changed content or reprocess
 * @param name path below {@code inbox/<dataset>/}, with {@code /}; untrusted text, for people only
 */
public record FileRef(String dataset, String fileId, int generation, String name) {
    private static final int LONGEST_DATASET = 64;
    private static final int ID_DIGITS = 16;

    /** Begins the names of inputs that an API answered with. */
    public static final String API = "api:";

    /** Begins the names of inputs with messages: {@code topic:<topic>/<partition>/<first offset>-<last offset>}. */
    public static final String TOPIC = "topic:";

    private static final Pattern FIRST_OFFSET = Pattern.compile("\\Q" + TOPIC + "\\E[^/]+/\\d+/(\\d{1,18})-\\d+");

    /** Checks that ids are ours, so that they may stand in paths. */
    public FileRef {
        checkDataset(dataset);
        if (!isId(fileId)) {
            throw new IllegalArgumentException("file id " + fileId + " must be 16 hex digits");
        }
        if (generation < 1) {
            throw new IllegalArgumentException("generation " + generation + " must be at least 1");
        }
        dataset = dataset.intern(); // a history holds one for each file
    }

    /** Made for each event of each file: a loop costs less than a regular expression. */
    static boolean isId(String text) {
        boolean hex = text.length() == ID_DIGITS;
        for (int i = 0; hex && i < ID_DIGITS; i++) {
            char c = text.charAt(i);
            hex = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
        }
        return hex;
    }

    /** Whether a text can be a dataset's name, and so may stand in a path. */
    public static boolean isDataset(String dataset) {
        boolean fits = !dataset.isEmpty() && dataset.length() <= LONGEST_DATASET;
        for (int i = 0; fits && i < dataset.length(); i++) {
            char c = dataset.charAt(i);
            fits = (c >= 'a' && c <= 'z') || (i > 0 && (c == '-' || (c >= '0' && c <= '9')));
        }
        return fits;
    }

    static void checkDataset(String dataset) {
        if (!isDataset(dataset)) {
            throw new IllegalArgumentException("dataset name " + dataset + " must match [a-z][a-z0-9-]{0,63}");
        }
    }

    /** The id that all generations of the file with this name share. */
    public static String idOf(String dataset, String name) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(dataset.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
        return HexFormat.of().formatHex(digest.digest(name.getBytes(StandardCharsets.UTF_8)), 0, 8);
    }

    /** The ids that a file with this name may have, its own first: it keeps that of the {@link NameSpellings spelling} that came first. */
    public static List<String> idsOf(String dataset, String name) {
        return (isCollected(name) ? List.of(name) : NameSpellings.of(name))
                .stream().map(spelling -> idOf(dataset, spelling)).toList();
    }

    /** Whether the collector fetched it, so that there is no file that somebody waits for. */
    public boolean wasCollected() {
        return isCollected(name);
    }

    /** Whether the collector gives inputs such names. */
    public static boolean isCollected(String name) {
        return name.startsWith(API) || name.startsWith(TOPIC);
    }

    /** Number of the line before its first one: the line of a message is its offset. */
    public long lineBefore() {
        Matcher topic = FIRST_OFFSET.matcher(name);
        return topic.matches() ? Long.parseLong(topic.group(1)) - 1 : 0;
    }

    /** {@code <fileId>-g<generation>}: the name of this generation in paths, keys and ids. */
    public String key() {
        return fileId + "-g" + generation;
    }
}
