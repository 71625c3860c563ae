package io.landfall.totals.mark;

import io.landfall.contract.message.Message;
import java.util.List;

/**
 * All mistakes of the form that a dataset refused last; the result of a command has room for only a few. The next change of a form removes them.
 *
 * @param requestedBy who may read them, since they can name other datasets
 */
public record FormMistakes(String title, String requestedBy, List<Message> mistakes) {

    /** Below the HDFS root. */
    public static final String FOLDER = "forms/mistakes";

    public static String path(String dataset) {
        return FOLDER + "/" + dataset + ".json";
    }
}
