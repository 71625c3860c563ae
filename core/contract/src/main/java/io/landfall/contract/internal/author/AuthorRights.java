package io.landfall.contract.internal.author;

import java.util.List;
import java.util.Map;

/**
 * What the authors of saved forms may see today. The bot knows the people, and copies this to HDFS for reports.
 *
 * @param datasets by author, as a command names its requester; without those who see all
 */
public record AuthorRights(Map<String, List<String>> datasets) {
    public static final String PATH = "forms/authors.json";

    public AuthorRights {
        datasets = Map.copyOf(datasets);
    }
}
