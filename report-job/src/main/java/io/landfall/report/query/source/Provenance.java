package io.landfall.report.query.source;

import io.landfall.contract.json.Json;
import io.landfall.contract.text.Sha256;
import io.landfall.report.ledger.SourceFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * What a report was made of. The same provenance gives the same document.
 *
 * @param form the form's name
 * @param formVersion hash over the form's files
 * @param contractVersion version of the contract
 * @param contractSha256 identity of the contract
 * @param revision from 1; one more each time that the report was made again because a file changed
 * @param files its files, in the order of their names
 * @param change the number of the last change that it shows; empty until the dataset has a history
 */
public record Provenance(
        String form,
        String formVersion,
        String contractVersion,
        String contractSha256,
        int revision,
        List<Input> files,
        Optional<Long> change) {
    private static final int SHORT = 12;

    public Provenance {
        files = List.copyOf(files);
    }

    /**
     * One file.
     *
     * @param name as in the inbox
     * @param key its id and generation
     * @param status what became of it
     * @param sha256 of its content
     */
    public record Input(String name, String key, String status, String sha256) {

        static Input of(SourceFile file) {
            return new Input(
                    file.name(),
                    file.entry().file().key(),
                    file.outcome().name(),
                    file.entry().sha256());
        }
    }

    /** A short hash over contract and files, for people. */
    public String dataVersion() {
        return hash(contractSha256 + Json.text(files));
    }

    /** A short hash of a text. */
    static String hash(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, SHORT);
    }
}
