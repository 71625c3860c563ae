package io.landfall.contract.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.internal.deletion.Deletion;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The contracts that are in force from one moment on. Sets have numbers without a gap and never change; the highest
 * number is in force.
 *
 * @param number from 1
 * @param at when it was applied
 * @param by who applied it
 * @param changes what it changes, one line for each contract
 * @param contracts SHA-256 of each dataset's contract, by dataset
 * @param restores the earlier set with the same contracts, if a change was undone
 * @param editedFrom for each contract that was edited in place, SHA-256 of the document that was applied before
 * @param deleted all datasets that were deleted and not brought back
 */
public record ContractSet(
        int number,
        Instant at,
        String by,
        List<String> changes,
        Map<String, String> contracts,
        Optional<Integer> restores,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, String> editedFrom,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, Deletion> deleted) {
    /** Before the first contract. */
    static final ContractSet NONE = new ContractSet(0, Instant.EPOCH, "", List.of(), Map.of(), Optional.empty());

    public ContractSet {
        changes = List.copyOf(changes);
        editedFrom = Map.copyOf(editedFrom);
        deleted = Collections.unmodifiableMap(new TreeMap<>(deleted));
        contracts = Collections.unmodifiableMap(new TreeMap<>(contracts));
    }

    /** A set without deleted datasets. */
    public ContractSet(
            int number,
            Instant at,
            String by,
            List<String> changes,
            Map<String, String> contracts,
            Optional<Integer> restores,
            Map<String, String> editedFrom) {
        this(number, at, by, changes, contracts, restores, editedFrom, Map.of());
    }

    /** A set without edited contracts. */
    public ContractSet(
            int number,
            Instant at,
            String by,
            List<String> changes,
            Map<String, String> contracts,
            Optional<Integer> restores) {
        this(number, at, by, changes, contracts, restores, Map.of());
    }
}
