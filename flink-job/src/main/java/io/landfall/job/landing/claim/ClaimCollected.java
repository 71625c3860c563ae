package io.landfall.job.landing.claim;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.source.CollectedInput;
import io.landfall.job.arrival.ArrivalNotice;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.arrival.FormUnits;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.Claims;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.validation.RuleScreen;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Claims inputs that the collector fetched. Claimed again, they get the same generations. */
public final class ClaimCollected {
    private final ClaimFiles files;

    public ClaimCollected(Hdfs hdfs) {
        this.files = new ClaimFiles(hdfs);
    }

    /** Claims those inputs whose content is new. */
    public Claims claim(DatasetContract contract, List<CollectedInput> inputs) throws IOException {
        List<ArrivalNotice> notices = new ArrayList<>();
        for (CollectedInput input : inputs) {
            if (input.changed()) {
                notices.add(new SettledFile(
                        contract.dataset(),
                        contract.sha256(),
                        input.name(),
                        input.bytes(),
                        input.fetchedAt(),
                        input.fetchedAt(),
                        Optional.empty(),
                        List.of()));
            }
        }
        List<Claim> claims = new ArrayList<>();
        List<StageEvent> events = new ArrayList<>();
        int maxFiles = FormUnits.maxFiles(RuleScreen.needsSql(contract));
        for (ArrivalNotice notice : new FormUnits(any -> maxFiles).form(notices)) {
            claims.addAll(files.claim(contract.dataset(), notice.settled()));
        }
        claims.forEach(claim -> claim.files().forEach(file -> events.add(Landing.arrived(file))));
        return new Claims(claims, events);
    }
}
