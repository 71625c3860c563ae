package io.landfall.rows.correction;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RejectOverview;
import io.landfall.contract.ledger.RejectOverview.Filter;
import io.landfall.contract.ledger.RejectedRows;
import io.landfall.contract.message.Message;
import io.landfall.rows.batch.RejectedRow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Lists some rejected rows of a file, with an overview of all. */
public final class RejectListing {
    private static final int MAX_LISTED = 200;

    private final RejectedRecords rejects;
    private final Filter filter;
    private final long skip;
    private final boolean isRussian;
    private final RejectGroups groups;
    private final List<RejectedRows.Row> rows = new ArrayList<>();
    private final Map<String, String> titles = new HashMap<>();
    private final Set<Integer> tables = new HashSet<>();
    private long all;
    private long matching;

    /** Lists the rows that a filter selects, without the first ones. */
    public RejectListing(RejectedRecords rejects, Filter filter, long skip, boolean isRussian) {
        this.isRussian = isRussian;
        this.rejects = rejects;
        this.filter = filter;
        this.skip = skip;
        this.groups = new RejectGroups(rejects.contract());
    }

    /** Reads the file; call it once. The lasting replacements are those of the contract in force. */
    public RejectedRows read(FileRef file, DatasetContract inForce) throws IOException {
        rejects.each(this::add);
        DatasetContract contract = rejects.contract();
        List<Message> made = new ArrayList<>();
        rejects.corrections().replacements().forEach(each -> made.add(each.inWords(contract.titleOf(each.column()))));
        made.addAll(rejects.corrections().notes(contract, Map.of()));
        List<RejectOverview.Lasting> lasting = inForce.reading().replacements().stream()
                .map(each -> new RejectOverview.Lasting(each, inForce.titleOf(each.column())))
                .toList();
        return new RejectedRows(
                file,
                contract.columns().stream().map(Column::name).toList(),
                rows,
                all,
                Optional.of(new RejectOverview(titles, groups.causes(), filter, skip, matching, made, lasting)));
    }

    private void add(Reject reject) {
        all++;
        groups.add(reject);
        if (!reject.matches(filter)) {
            return;
        }
        matching++;
        if (matching <= skip || rows.size() == MAX_LISTED) {
            return;
        }
        DatasetContract contract = rejects.contract();
        if (tables.add(reject.context().range().entry())) {
            IntStream.range(0, contract.columns().size())
                    .filter(reject::hasCell)
                    .mapToObj(contract.columns()::get)
                    .forEach(column -> titles.put(column.name(), column.title()));
        }
        RejectedRow why = reject.why();
        List<Integer> faulty = why.faults().stream()
                .map(fault -> contract.indexOf(fault.column()))
                .filter(column -> column >= 0)
                .toList();
        List<String> texts = new ArrayList<>(reject.texts());
        // A faulty cell stays as its reason quotes it.
        IntStream.range(0, texts.size())
                .filter(column -> isRussian && reject.hasCell(column) && !faulty.contains(column))
                .forEach(column -> texts.set(column, reject.cells().inRussian(column, texts.get(column))));
        rows.add(new RejectedRows.Row(why.row(), why.line(), why.coded(), faulty, texts));
    }
}
