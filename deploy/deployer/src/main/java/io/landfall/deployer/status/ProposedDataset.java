package io.landfall.deployer.status;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ProposedContract;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A dataset for which a contract is proposed, because files of it have arrived.
 *
 * @param rows rows of the first of these files
 * @param passing how many of them the contract accepts
 */
public record ProposedDataset(String dataset, long rows, long passing) {

    /** All of them, by name. */
    public static List<ProposedDataset> all(WebHdfs hdfs) throws IOException, InterruptedException {
        List<ProposedDataset> proposals = new ArrayList<>();
        for (WebHdfs.Entry entry : hdfs.list(Layout.DRAFTS)) {
            Optional<String> json =
                    entry.name().startsWith(".") ? Optional.empty() : hdfs.find(Layout.DRAFTS + "/" + entry.name());
            if (json.isPresent()) {
                ProposedContract proposed = Json.read(json.get(), ProposedContract.class);
                proposals.add(new ProposedDataset(proposed.dataset(), proposed.rows(), proposed.passing()));
            }
        }
        return proposals;
    }

    /** One line that says what to do. */
    public String inWords(Terminal terminal) {
        return String.format(
                Locale.ROOT,
                "%-32s %s, accepts %,d of %,d rows; ./landfall accept %s",
                dataset,
                terminal.busy("proposed"),
                passing,
                rows,
                dataset);
    }
}
