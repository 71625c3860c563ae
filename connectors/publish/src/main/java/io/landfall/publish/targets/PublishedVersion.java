package io.landfall.publish.targets;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A version as targets must hold it.
 *
 * @param ended its rows that don't count. They are {@link RowSet#ALL} only under {@code sameKey}, where targets show such rows apart.
 * @param stamp changes with all that a target shows of it
 */
public record PublishedVersion(Version version, RowSet ended, String stamp) {
    private static final int STAMP_BYTES = 12;

    public static PublishedVersion of(Target.Dataset dataset, Version version, RowSet ended) {
        String shown = String.join(
                "\n",
                version.id(),
                version.name(),
                version.sender(),
                dataset.senders().nameOf(version.sender()),
                version.date(dataset.zone()).toString(),
                ended.encoded()
                        + version.facts()
                                .seconds()
                                .map(seconds -> "\n" + seconds)
                                .orElse(""));
        byte[] hash = Sha256.newDigest().digest(shown.getBytes(StandardCharsets.UTF_8));
        return new PublishedVersion(version, ended, HexFormat.of().formatHex(hash, 0, STAMP_BYTES));
    }

    public static String fileId(String key) {
        return key.substring(0, key.indexOf("-g"));
    }

    public static int generation(String key) {
        return Integer.parseInt(key.substring(key.indexOf("-g") + 2));
    }

    /** {@code <_file_id>-g<_generation>} of its rows. A correction gives the version another key. */
    public String key() {
        return version.stored().file().key();
    }

    public RowSet counting() {
        return RowSet.ALL.minus(ended);
    }
}
