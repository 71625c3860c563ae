package io.landfall.contract.dataset;

import java.util.List;
import java.util.stream.Collectors;

/** One or more contracts are invalid or use unsupported features. The message has one line for each problem. */
public final class InvalidContractException extends RuntimeException {
    private final transient List<ContractProblem> problems;

    /** Creates the exception from all problems, in the order of the file. */
    public InvalidContractException(List<ContractProblem> problems) {
        super(problems.stream().map(ContractProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    /** All problems, in the order of the file. */
    public List<ContractProblem> problems() {
        return problems;
    }
}
