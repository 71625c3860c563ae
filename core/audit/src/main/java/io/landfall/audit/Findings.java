package io.landfall.audit;

import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import java.util.List;

/**
 * The result of an audit.
 *
 * @param checks one of each kind; they fail just for the faults
 */
public record Findings(List<Finding> faults, List<Check> checks, Statement statement) {

    public Findings {
        faults = List.copyOf(faults);
        checks = List.copyOf(checks);
    }

    public List<Finding> of(Finding.Kind... kinds) {
        return faults.stream()
                .filter(fault -> List.of(kinds).contains(fault.kind()))
                .toList();
    }
}
