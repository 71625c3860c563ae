package io.landfall.contract.dataset;

/**
 * An error in a contract, or a feature that Landfall doesn't support.
 *
 * @param file the contract's file name
 * @param line line, from 1; 0 if the problem has no position
 * @param column column, from 1; 0 if the problem has no position
 * @param path path in the document, such as {@code schema[0].properties[2].logicalType}
 * @param message what is wrong and how to correct it
 */
public record ContractProblem(String file, int line, int column, String path, String message) {

    @Override
    public String toString() {
        if (line == 0) {
            return file + ": " + path + ": " + message;
        }
        return file + ":" + line + ":" + column + ": " + path + ": " + message;
    }
}
