package io.landfall.contract.store;

import java.util.Map;

/**
 * The contracts that would be in force after {@code apply}, as the job gets them for its check.
 *
 * @param contracts SHA-256 of each dataset's contract, by dataset
 */
public record CandidateContracts(Map<String, String> contracts) {
    public CandidateContracts {
        contracts = Map.copyOf(contracts);
    }
}
