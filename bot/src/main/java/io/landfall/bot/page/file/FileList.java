package io.landfall.bot.page.file;

import io.landfall.bot.state.file.FileGroup;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A page of the list of files.
 *
 * @param group which files it shows
 * @param dataset of these files; empty for all
 * @param from how many newer files there are
 * @param next where the next page begins; 0 if this is the last one
 */
public record FileList(FileGroup group, String dataset, int from, int next) {
    /** The address of a page of the same dataset. */
    public String address(FileGroup other, int begin) {
        return "/files?show=" + other.name().toLowerCase(Locale.ROOT)
                + (dataset.isEmpty() ? "" : "&dataset=" + URLEncoder.encode(dataset, StandardCharsets.UTF_8))
                + (begin > 0 ? "&from=" + begin : "");
    }
}
