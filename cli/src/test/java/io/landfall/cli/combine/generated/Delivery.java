package io.landfall.cli.combine.generated;

import java.util.List;

/**
 * The rows of one file, before it has a name and columns.
 *
 * @param suffix ends the name of a further file of the same sender and period; empty for the first
 */
record Delivery(String sender, int period, String suffix, List<Entry> entries) {
    Delivery {
        entries = List.copyOf(entries);
    }

    Delivery with(String otherSuffix, List<Entry> otherEntries) {
        return new Delivery(sender, period, otherSuffix, otherEntries);
    }
}
