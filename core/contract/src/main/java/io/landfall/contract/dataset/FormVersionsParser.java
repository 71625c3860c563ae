package io.landfall.contract.dataset;

import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormVersions;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses {@code landfall.formVersions}. */
final class FormVersionsParser {
    private FormVersionsParser() {}

    static FormVersions read(KeyEntry entry) {
        entry.requireNotStrict();
        List<FormVersions.Line> lines = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (int at = 0; at < entry.value().size(); at++) {
            KeyEntry item = entry.member(String.valueOf(at));
            String line = item.member("line").value().asText();
            List<String> names = item.member("names").texts();
            item.member("line").require(taken.add(FixedForm.key(line)), "is in an earlier entry; join the two");
            item.member("names")
                    .require(
                            names.stream().map(FixedForm::key).allMatch(taken::add),
                            "has a name twice, or that of another entry; remove it");
            lines.add(new FormVersions.Line(
                    line,
                    Optional.of(item.member("from").value().asText())
                            .filter(month -> month.matches("\\d{4}-(0[1-9]|1[0-2])"))
                            .map(YearMonth::parse),
                    item.member("senders").texts(),
                    item.member("optional").value().asBoolean(),
                    names));
        }
        return new FormVersions(lines);
    }
}
