package io.landfall.contract.internal.upgrade.dataset;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.Summaries;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The properties of contracts that release 1.1 can't read. They wait until no part can run that release any more. */
public final class NewProperties {
    private NewProperties() {}

    /** Whether contracts may have them: after the upgrade, or on a root on which no job has run yet. */
    public static boolean areAllowed(LedgerFiles files) throws IOException {
        return Upgrade.isFinished(files)
                || (files.names(Layout.LEDGER).isEmpty()
                        && files.names("raw/" + Layout.PROBE).isEmpty());
    }

    public static List<String> of(DatasetContract contract) {
        List<String> found = new ArrayList<>();
        contract.series().ifPresent(series -> found.add(SeriesRules.PROPERTY));
        contract.arrival().folder().ifPresent(folder -> found.add(ArrivalRules.Folder.PROPERTY));
        if (contract.senders().all().stream()
                .anyMatch(sender -> sender.allNames().size() > 1)) {
            found.add("landfall.senders (id, formerNames)");
        }
        if (contract.overview().summaries().form().isPresent()) {
            found.add(FixedForm.PROPERTY);
        } else if (!contract.overview().summaries().equals(Summaries.NONE)) {
            found.add("landfall.overview (last, means, per)");
        }
        if (contract.format() == FileFormat.BANK_EXCHANGE || contract.format() == FileFormat.LVM) {
            found.add("landfall.format (" + contract.format().title() + ")");
        }
        ContractKeys.where(key -> !key.isInRelease11() && key.isSetIn(contract))
                .forEach(key -> found.add(key.property()));
        if (!contract.evaluation().isEmpty()) {
            found.add("landfall.formula (phases, spikes, rules, limits)");
        }
        return found;
    }
}
