package io.landfall.contract.source;

import java.util.List;

/** Inputs that the collector hands over together. */
public record CollectedInputs(List<CollectedInput> inputs) {
    public CollectedInputs {
        inputs = List.copyOf(inputs);
    }
}
