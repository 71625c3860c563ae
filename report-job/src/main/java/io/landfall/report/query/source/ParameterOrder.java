package io.landfall.report.query.source;

import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.Companion.Parameter;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.NestedValues;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** The order of companions' values: declared ones as in the contract, then all others by name. */
final class ParameterOrder implements Comparator<String> {

    private final Map<String, Integer> places = new HashMap<>();

    ParameterOrder(DatasetContract contract) {
        for (Companion companion : contract.arrival().companions()) {
            for (Parameter parameter : companion.parameters()) {
                places.put(companion.name() + "." + parameter.key(), places.size());
            }
        }
    }

    @Override
    public int compare(String one, String other) {
        int order = Integer.compare(
                places.getOrDefault(one, Integer.MAX_VALUE), places.getOrDefault(other, Integer.MAX_VALUE));
        return order == 0 ? byKeys(one, other) : order;
    }

    /** Compares key by key: {@code setup.gears.9} comes before {@code setup.gears.10}. */
    private static int byKeys(String one, String other) {
        String[] left = one.split("\\.", -1);
        String[] right = other.split("\\.", -1);
        for (int i = 0; i < Math.min(left.length, right.length); i++) {
            int order = NestedValues.KEY_ORDER.compare(left[i], right[i]);
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.length, right.length);
    }
}
