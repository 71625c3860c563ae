package io.landfall.bot.page.file;

import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.check.CheckList;
import java.util.List;
import java.util.Optional;

/**
 * What the page of a file needs from its dataset.
 *
 * @param dismissed empty unless it needs attention or was dismissed
 * @param senders those of its dataset
 * @param datasets where it can be moved, if it is in none
 * @param hasDataset whether its dataset exists, and is not only proposed
 * @param checks its own, and those of its dataset
 */
public record FileOptions(
        Optional<Boolean> dismissed,
        List<String> senders,
        List<EventData.Dataset> datasets,
        boolean hasDataset,
        CheckList checks) {}
