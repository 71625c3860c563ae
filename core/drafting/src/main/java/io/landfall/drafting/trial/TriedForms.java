package io.landfall.drafting.trial;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.reading.check.FormCells;
import io.landfall.reading.check.FormChecks;
import io.landfall.reading.landed.LandedFile;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The filled forms in a file that was tried.
 *
 * @param contract the one that it was read with
 * @param sender the id of its sender; empty if it has none
 * @param tables its layout
 */
public record TriedForms(DatasetContract contract, String sender, List<Table> tables, List<FormCells> forms) {
    static TriedForms of(DatasetContract contract, LandedFile file, List<FormCells> forms) {
        return new TriedForms(
                contract,
                file.sender().map(contract.senders()::idOf).orElse(""),
                file.layout().map(TableLayout::tables).orElse(List.of()),
                forms);
    }

    /** The checks that the job would make if these files arrived in this order. Of two forms for a sender and period, the later counts. */
    public List<Check> checks(List<TriedForms> files) {
        Map<Optional<YearMonth>, FormCells> others = new HashMap<>();
        files.stream()
                .filter(file -> file.sender.equals(sender))
                .flatMap(file -> file.forms.stream())
                .forEach(form -> others.put(form.month(), form));
        forms.forEach(form -> others.remove(form.month()));
        return new FormChecks(FormFormulas.of(contract), tables, contract).of(forms, List.copyOf(others.values()));
    }
}
