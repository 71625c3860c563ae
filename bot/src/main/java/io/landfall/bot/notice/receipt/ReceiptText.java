package io.landfall.bot.notice.receipt;

import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.file.ShownState;
import io.landfall.bot.state.file.StatementWords;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.statement.ShownStatement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A receipt as a message for mail and chat. Its limits keep it within the 4,096 characters of Telegram. */
final class ReceiptText {
    /** So many columns of a statement are shown. */
    static final int MAX_AMOUNTS = 2;

    private static final int MAX_LOST_LINES = 3;
    private static final int MAX_EXCERPT_LENGTH = 100;
    private static final int MAX_REMARKS = 5;
    private static final int MAX_REMARKS_BESIDE_STATEMENT = 3;
    private static final int MAX_REMARK_LENGTH = 300;
    private static final int MAX_REJECTS = 3;

    private ReceiptText() {}

    static String subject(FileView file, Receipt receipt) {
        return name(file) + ": " + receipt.headline();
    }

    static String html(FileView file, String sender, Receipt receipt, Texts texts) {
        HtmlText text = new HtmlText(texts)
                .bold(receipt.headline())
                .line()
                .dataset(file.dataset())
                .text(" · ")
                .title(sender)
                .text(" · ")
                .name(name(file))
                .line();
        receipt.statement().ifPresent(statement -> write(text, statement, texts));
        boolean hasFigures = receipt.statement().isPresent() || !receipt.lines().isEmpty();
        receipt.lines()
                .forEach(line -> text.line().title(line.label()).text(": ").bold(line.value()));
        if (hasFigures && !receipt.remarks().isEmpty()) {
            text.line();
        }
        int maxRemarks = receipt.statement().isPresent() ? MAX_REMARKS_BESIDE_STATEMENT : MAX_REMARKS;
        receipt.remarks().stream()
                .limit(maxRemarks)
                .forEach(remark -> text.line()
                        .text("• ")
                        .sentence(
                                receipt.remarks().size() == 1
                                        ? remark
                                        : UntrustedText.line(remark, MAX_REMARK_LENGTH)));
        if (receipt.remarks().size() > maxRemarks) {
            text.line().say("more", receipt.remarks().size() - maxRemarks);
        }
        List<RejectedLine> rejects =
                file.firstRejects().stream().limit(MAX_REJECTS).toList();
        if (hasFigures && !rejects.isEmpty()) {
            text.line().line().say("receipt.first-rejects");
            rejects.forEach(row -> text.line().text("• ").note(row.withPlace()));
            if (file.rows().quarantined() > rejects.size()) {
                text.line().say("more", file.rows().quarantined() - rejects.size());
            }
        }
        if (file.is(FileStatus.WAITS)) {
            text.line().say("receipt.answer");
        }
        nextStep(file, receipt).ifPresent(key -> text.line().line().say(key));
        return text.markup();
    }

    /** The key of what the sender does next, unless the headline or a remark has it. */
    private static Optional<String> nextStep(FileView file, Receipt receipt) {
        if (file.known().returned().isPresent()
                || !ReceiptWriter.wrongCells(file).isEmpty()
                || receipt.statement().flatMap(ShownStatement::loss).isPresent()) {
            return Optional.empty();
        }
        ShownState outcome = ReceiptWriter.outcome(file);
        if (outcome.is(ShownState.FAILED)
                || (outcome.is(ShownState.EMPTY) && file.rows().quarantined() == 0)) {
            return Optional.of("receipt.next.again");
        }
        if (outcome.is(ShownState.WITHDRAWN, ShownState.LEFT_OUT)) {
            return Optional.of("receipt.next.ask");
        }
        return Optional.of("receipt.next.none")
                .filter(_ -> outcome.is(
                        ShownState.STORED,
                        ShownState.DUPLICATE,
                        ShownState.CORRECTED,
                        ShownState.REPLACED,
                        ShownState.RENAMED));
    }

    /** What is lost with its first lines, then the balance. */
    private static void write(HtmlText text, ShownStatement shown, Texts texts) {
        shown.loss().ifPresent(loss -> text.line().sentence(loss));
        shown.statement().item(Statement.Kind.UNPROVEN).ifPresent(lost -> {
            List<Statement.Excerpt> first =
                    lost.excerpts().stream().limit(MAX_LOST_LINES).toList();
            first.forEach(line -> text.line()
                    .text("• ")
                    .sentence(UntrustedText.line(
                            StatementWords.place(line, texts) + ": " + String.join(" · ", line.cells()),
                            MAX_EXCERPT_LENGTH)));
            if (!first.isEmpty() && lost.lines() > first.size()) {
                text.line().say("more", lost.lines() - first.size());
            }
            text.line();
        });
        List<String> columns = shown.statement().columns();
        if (!columns.isEmpty()) {
            text.line().title(columns.stream().limit(MAX_AMOUNTS).collect(Collectors.joining(" / ")));
        }
        Stream.concat(
                        shown.balance().stream(),
                        shown.others().stream().filter(line -> line.is(Statement.Kind.OTHER_TABLES)))
                .forEach(line -> write(text.line(), line, texts));
    }

    private static void write(HtmlText text, ShownStatement.Line line, Texts texts) {
        String amounts = line.amounts().stream()
                .limit(MAX_AMOUNTS)
                .map(amount -> StatementWords.amount(amount, texts))
                .collect(Collectors.joining(" / "));
        String count = texts.said(line.count());
        text.text((line.isDeducted() ? "   " : "") + texts.said(line.label()) + ": ")
                .bold(amounts.isEmpty() ? count : amounts)
                .text(amounts.isEmpty() || count.isEmpty() ? "" : " (" + count + ")");
    }

    private static String name(FileView file) {
        return file.file().name().substring(file.file().name().lastIndexOf('/') + 1);
    }
}
