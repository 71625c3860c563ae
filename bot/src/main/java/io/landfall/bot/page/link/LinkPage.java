package io.landfall.bot.page.link;

import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.notice.receipt.ReceiptWriter;
import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.page.link.LinkView.Listed;
import io.landfall.bot.page.link.LinkView.Owed;
import io.landfall.bot.page.link.LinkView.Shown;
import io.landfall.bot.page.rejects.RejectPages;
import io.landfall.bot.page.rejects.RejectsView;
import io.landfall.bot.page.sender.ContactPages;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.file.SenderFiles.OwnFile;
import io.landfall.bot.state.file.ShownState;
import io.landfall.bot.state.file.TextColumns;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.bot.template.TemplateWorkbook;
import io.landfall.bot.upload.SenderInbox;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.drafting.preview.CorrectedRowsRequest;
import java.io.IOException;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The page of a sender, and its template. The parameter {@code file} opens a file's result; {@code after} names a generation
 * that was just corrected or answered, and is shown as being checked.
 */
public final class LinkPage implements WebFeature {
    private static final int MAX_FILES = 50;

    private final LinkGate gate;
    private final Database database;
    private final SenderInbox inbox;
    private final KeptTotals totals;
    private final ReceiptWriter receipts;
    private final RejectPages rejects;
    private final Clock clock;

    /** What the database has for one page. */
    private record Known(
            List<Owed> owed, List<Listed> files, String fileId, Optional<OwnFile> open, List<FileView> returned) {}

    public LinkPage(
            LinkGate gate,
            Database database,
            SenderInbox inbox,
            KeptTotals totals,
            ReceiptWriter receipts,
            RejectPages rejects,
            Clock clock) {
        this.gate = gate;
        this.database = database;
        this.inbox = inbox;
        this.totals = totals;
        this.receipts = receipts;
        this.rejects = rejects;
        this.clock = clock;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.before(
                Pages.OF_SENDERS + "*",
                context -> context.header("Referrer-Policy", "no-referrer")
                        .header("Cache-Control", "no-store")
                        .header("X-Robots-Tag", "noindex")
                        .header("X-Content-Type-Options", "nosniff")
                        .contentType("text/plain; charset=utf-8"));
        routes.get("/send/{code}", gate.guard(this::show));
        routes.get("/send/{code}/template", gate.guard(LinkPage::sendTemplate));
    }

    private static void sendTemplate(Visit visit) throws IOException {
        if (!TemplateWorkbook.fits(visit.contract())) {
            LinkGate.refuse(visit.context(), HttpStatus.CONFLICT, visit.texts().get("link.outdated"));
            return;
        }
        ContactPages.sendTemplate(visit.context(), visit.contract());
    }

    private void show(Visit visit) throws IOException, InterruptedException {
        DatasetContract contract = visit.contract();
        Optional<SenderTotals> sums =
                totals.of(contract, TotalRules.of(contract).total()).totals();
        Known known = database.inTurn(transaction -> read(transaction, visit, sums));
        Pages.show(
                visit.context(),
                "link/page",
                Map.of(
                        "view",
                        new LinkView(
                                visit.path(),
                                contract.title(),
                                TextColumns.of(Optional.of(contract)),
                                visit.sender().name(),
                                known.owed(),
                                TemplateWorkbook.fits(contract),
                                shown(visit, known),
                                known.files(),
                                returned(visit, known))));
    }

    private List<Shown> returned(Visit visit, Known known) {
        return known.returned().stream()
                .filter(file -> known.open()
                        .filter(open -> open.view().file().equals(file.file()))
                        .isEmpty())
                .map(file -> new Shown(
                        listed(visit, file),
                        file.file().key(),
                        Optional.of(receipts.of(file, visit.texts())),
                        Optional.empty(),
                        Optional.empty(),
                        CorrectedRowsRequest.Rows.NONE))
                .toList();
    }

    private Known read(Transaction transaction, Visit visit, Optional<SenderTotals> sums) {
        Map<String, Listed> files = new LinkedHashMap<>();
        inbox.pending(transaction, visit.dataset(), visit.sender().name())
                .forEach(file -> files.put(
                        file.fileId(),
                        Shown.working(file.fileId(), name(visit, file.path())).file()));
        Set<String> pending = Set.copyOf(files.keySet());
        visit.files()
                .newest(transaction, MAX_FILES)
                .forEach(file -> files.putIfAbsent(file.file().fileId(), listed(visit, file)));
        String fileId = Optional.ofNullable(visit.context().queryParam("file"))
                .or(() -> files.values().stream()
                        .filter(file -> !file.state().is(ShownState.REPLACED, ShownState.RENAMED, ShownState.CORRECTED))
                        .map(Listed::fileId)
                        .findFirst())
                .orElse("");
        return new Known(
                sums.map(known -> owed(visit, DeliveryGrid.of(transaction, visit.contract(), known, clock.instant())))
                        .orElse(List.of()),
                List.copyOf(files.values()),
                fileId,
                pending.contains(fileId) ? Optional.empty() : visit.files().find(transaction, fileId),
                visit.files().returned(transaction, MAX_FILES));
    }

    private List<Owed> owed(Visit visit, DeliveryGrid grid) {
        boolean hasDeadlines = visit.contract().arrival().deliveries().isPresent();
        return grid.next(visit.sender().name()).stream()
                .map(delivery -> new Owed(
                        grid.title(delivery.from(), visit.texts()),
                        Optional.of(delivery.due()).filter(any -> hasDeadlines),
                        hasDeadlines && !delivery.due().isAfter(clock.instant())))
                .toList();
    }

    private Optional<Shown> shown(Visit visit, Known known) throws IOException, InterruptedException {
        String after = visit.context().queryParam("after");
        if (known.open().isPresent() && !isUnchanged(known.open().get(), after)) {
            return Optional.of(result(visit, known.open().get()));
        }
        // A file outside the sender's folder is no one's while it is processed again.
        return known.files().stream()
                .filter(file -> file.fileId().equals(known.fileId()))
                .findFirst()
                .map(file -> Shown.working(file.fileId(), file.name()))
                .or(() -> Optional.ofNullable(after).map(any -> Shown.working("", "")));
    }

    /** An answer to a doubt may change the state of a generation without bringing a new one. */
    private static boolean isUnchanged(OwnFile own, @Nullable String after) {
        return own.view().file().key().equals(after)
                && (own.question().isPresent()
                        || LinkView.hasRejects(own.view())
                        || LinkView.hasCorrections(own.view()));
    }

    private Shown result(Visit visit, OwnFile own) throws IOException, InterruptedException {
        FileView view = own.view();
        Listed file = listed(visit, view);
        if (view.state().is(ShownState.WORKING, ShownState.ASKING)) {
            return new Shown(
                    file,
                    view.file().key(),
                    Optional.empty(),
                    own.question(),
                    Optional.empty(),
                    CorrectedRowsRequest.Rows.NONE);
        }
        Optional<RejectsView> rows = Optional.empty();
        if (LinkView.hasRejects(view)) {
            RejectPages.Listing listing = rejects.list(visit.context(), visit.request(Verb.REJECTS, view.file()));
            if (listing.rows().isEmpty() && listing.message().isEmpty()) {
                return Shown.working(file.fileId(), file.name());
            }
            rows = listing.rows()
                    .filter(found ->
                            found.found().file().key().equals(view.stored().key()));
        }
        return new Shown(
                file,
                view.file().key(),
                Optional.of(receipts.of(view, visit.texts())),
                Optional.empty(),
                rows,
                corrected(visit, view));
    }

    private CorrectedRowsRequest.Rows corrected(Visit visit, FileView view) throws IOException, InterruptedException {
        CorrectedRowsRequest.Rows rows = LinkView.hasCorrections(view)
                ? rejects.corrected(visit.context(), view.file())
                : CorrectedRowsRequest.Rows.NONE;
        return rows.first().stream()
                        .allMatch(row -> row.file().key().equals(view.stored().key()))
                ? rows
                : CorrectedRowsRequest.Rows.NONE;
    }

    private static Listed listed(Visit visit, FileView file) {
        return new Listed(
                file.file().fileId(),
                name(visit, file.file().name()),
                // Wrong cells need correction, as rejected rows do.
                ReceiptWriter.wrongCells(file).isEmpty() ? ReceiptWriter.outcome(file) : ShownState.PARTLY,
                file.known().arrivedAt());
    }

    private static String name(Visit visit, String path) {
        return visit.contract().senders().withinFolder(path);
    }
}
