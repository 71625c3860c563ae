package io.landfall.bot.page.contracts;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.store.ProposedContract;
import java.io.IOException;
import java.util.Optional;

/** Finds the contract or proposal that an address names. */
public final class ShownContracts {
    private final LedgerFiles hdfs;

    public ShownContracts(LedgerFiles hdfs) {
        this.hdfs = hdfs;
    }

    public static String dataset(Context context) {
        String dataset = context.pathParam("dataset");
        if (!FileRef.isDataset(dataset)) {
            throw new NotFoundResponse(dataset);
        }
        return dataset;
    }

    public Optional<ProposedContract> proposal(String dataset) throws IOException {
        return hdfs.read(Layout.draft(dataset)).map(json -> Json.read(json, ProposedContract.class));
    }

    /** The document that an edit changes: the proposed one, or else that in force. */
    public byte[] editable(String dataset) throws IOException {
        Optional<ProposedContract> proposed = proposal(dataset);
        return proposed.isPresent() ? proposed.get().document() : document(dataset);
    }

    /** The document in force. */
    byte[] document(String dataset) throws IOException {
        ContractStore store = new ContractStore(hdfs);
        return store.document(dataset, store.inForce(dataset).orElseThrow(NotFoundResponse::new));
    }
}
