package io.landfall.contract.store;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names versions so that one name stands for one set of rules, also if people change a contract and keep its version. */
final class VersionNames {
    private static final int HASH_DIGITS = 7;

    private static final Pattern NUMBERS = Pattern.compile("([^.+\\d]*)(\\d{1,8})(?:\\.(\\d{1,8}))?");

    private final ContractStore store;

    VersionNames(ContractStore store) {
        this.store = store;
    }

    /** The name for a contract that is about to be applied. One that was in force before keeps its name. */
    String of(DatasetContract contract) throws IOException {
        List<String> earlier = store.history().stream()
                .map(set -> set.contracts().get(contract.dataset()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (earlier.contains(contract.sha256())) {
            return store.contract(contract.dataset(), contract.sha256()).version();
        }
        String name = contract.version();
        for (String sha256 : earlier) {
            Optional<DatasetContract> namesake = store.readable(contract.dataset(), sha256)
                    .filter(old -> (old.version() + "+").startsWith(contract.version() + "+"));
            if (namesake.isPresent()) {
                if (ContractDifferences.between(namesake.get(), contract).isEmpty()) {
                    return namesake.get().version();
                }
                name = contract.version() + "+" + contract.sha256().substring(0, HASH_DIGITS);
            }
        }
        return name;
    }

    /** The version of an edited contract: the next major one if files may no longer fit, else the next minor one. */
    static String after(DatasetContract old, DatasetContract edited) {
        boolean breaks = !ContractDifferences.between(old, edited).breaking().isEmpty();
        Matcher parts = NUMBERS.matcher(old.version());
        if (!parts.lookingAt()) {
            return breaks ? "2.0.0" : old.version();
        }
        int minor = parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3));
        return parts.group(1)
                + (breaks ? (Integer.parseInt(parts.group(2)) + 1) + ".0" : parts.group(2) + "." + (minor + 1)) + ".0";
    }
}
