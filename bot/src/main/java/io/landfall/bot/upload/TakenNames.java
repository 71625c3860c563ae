package io.landfall.bot.upload;

import io.landfall.bot.upload.RefusedUploadException.Reason;
import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.text.Glob;
import java.util.List;
import java.util.regex.Pattern;

/** Which names the job takes for a dataset. Others are refused at once, as their sender would wait in vain. Paths are below its folder. */
final class TakenNames {
    private static final Pattern CHECKSUM = Pattern.compile("(?i)(.+)\\.(sha256|md5)$");

    private final DatasetContract contract;

    TakenNames(DatasetContract contract) {
        this.contract = contract;
    }

    /** Returns false for a companion or a checksum file. The folder is empty, or ends with a slash. */
    boolean check(String folder, String name) throws RefusedUploadException {
        if (!InboxFolder.problem("", name).isEmpty() || InboxNames.isIgnored(name) || name.indexOf('\uFFFD') >= 0) {
            throw new RefusedUploadException(Reason.NAME);
        }
        if (CorrectionName.matches(contract.dataset(), name)) {
            return true;
        }
        ArrivalRules rules = contract.arrival();
        if (matches(rules.exclude(), folder + name)) {
            throw new RefusedUploadException(Reason.RESERVED_NAME, name);
        }
        boolean isData = !CHECKSUM.matcher(name).matches() && !isCompanion(name);
        if (isData && !matches(rules.include(), folder + name)) {
            throw new RefusedUploadException(Reason.PATTERN, name, String.join(", ", rules.include()));
        }
        return isData;
    }

    /** Whether such a file could change the dataset. */
    boolean concerns(String folder, String name) {
        String path = folder + CHECKSUM.matcher(name).replaceFirst("$1");
        return CorrectionName.matches(contract.dataset(), name)
                || isCompanion(path)
                || (matches(contract.arrival().include(), path)
                        && !matches(contract.arrival().exclude(), path));
    }

    private boolean isCompanion(String name) {
        return contract.arrival().companionSuffixes().stream().anyMatch(name::endsWith);
    }

    private boolean matches(List<String> globs, String path) {
        return contract.senders().matches(globs.stream().map(Glob::of).toList(), path);
    }
}
