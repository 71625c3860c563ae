package io.landfall.format.record;

import io.landfall.contract.text.UntrustedText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects names that the contract doesn't declare, up to a limit. */
public final class UnexpectedColumns {
    private static final int MOST = 100;

    /** A contract without columns asks for the names in a file. */
    private static final int MOST_WITHOUT_CONTRACT = 10_000;

    private static final int LONGEST = 200;

    private final int most;
    private final Set<String> names = new LinkedHashSet<>();

    /** Collects names for a contract with so many columns. */
    public UnexpectedColumns(int declared) {
        this.most = declared == 0 ? MOST_WITHOUT_CONTRACT : MOST;
    }

    public void add(String name) {
        if (names.size() < most) {
            names.add(UntrustedText.line(name, LONGEST));
        }
    }

    /** The names in the file's order. */
    public List<String> names() {
        return List.copyOf(names);
    }
}
