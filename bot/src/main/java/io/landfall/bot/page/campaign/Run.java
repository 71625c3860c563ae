package io.landfall.bot.page.campaign;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.totals.verdict.RunVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A version of a recording that counts.
 *
 * @param name of its file, with its generation if other runs have that name too; external text
 * @param parameters by what people call them; external text
 * @param parameterProblems which parameters are missing or wrong; the verdict is that of the limits alone
 * @param isOutdated whether other formulas, limits or rules made its rows than are in force
 * @param before its verdict under the earlier ones, if it was evaluated again since
 * @param isStuck whether the last attempt to read its file failed or asks
 * @param shortness the remark, if it is much shorter than the other runs
 */
public record Run(
        Version version,
        String name,
        Map<String, String> parameters,
        List<Message> parameterProblems,
        RunVerdict verdict,
        boolean isOutdated,
        Optional<RunVerdict> before,
        boolean isStuck,
        Optional<Message> shortness) {

    /** The generation that has its rows and its report. */
    public FileRef file() {
        return version.stored().file();
    }

    public String address() {
        return version.path().equals(file().fileId()) ? "/files/" + file().key() : newestAddress();
    }

    /** Of the page of its path's newest generation. */
    public String newestAddress() {
        return "/datasets/" + file().dataset() + "/files/" + version.path();
    }

    /** Whether evaluating it again gave another verdict. */
    public boolean hasMoved() {
        return before.filter(earlier -> earlier.verdict() != verdict.verdict()).isPresent();
    }
}
