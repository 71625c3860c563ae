package io.landfall.bot.upgrade.audit;

import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.internal.upgrade.audit.AuditList;
import io.landfall.contract.internal.upgrade.audit.LateAudit;
import io.landfall.contract.internal.upgrade.audit.LateAudits;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Follows what the job finds in files that were stored without an audit. Each subscribed chat gets one message for a dataset. */
public final class FollowAudits {
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final Database database;
    private final Datasets datasets;
    private final Histories histories;
    private final LedgerFiles hdfs;
    private final Chats chats;
    private final OutgoingMessages messages;
    private final Runnable onChange;
    private final Clock clock;
    private final Map<String, LateAudits> known = new ConcurrentHashMap<>();
    private final Set<String> announced = new HashSet<>();

    public FollowAudits(
            Database database,
            Datasets datasets,
            Histories histories,
            LedgerFiles hdfs,
            Chats chats,
            OutgoingMessages messages,
            Runnable onChange,
            Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.histories = histories;
        this.hdfs = hdfs;
        this.chats = chats;
        this.messages = messages;
        this.onChange = onChange;
        this.clock = clock;
    }

    /** As it was followed so far, without waiting for HDFS. */
    public AuditList of(String dataset) {
        LateAudits audits = known.getOrDefault(dataset, LateAudits.NONE);
        return histories
                .read(dataset, state -> audits.list(dataset, state))
                .orElse(new AuditList(dataset, List.of(), audits.remaining()));
    }

    /** Reads the news of all datasets; returns when to do it again. */
    public synchronized Duration look() {
        List<String> names = datasets.all().stream().map(Dataset::dataset).toList();
        known.keySet().retainAll(names);
        for (String dataset : names) {
            refresh(dataset);
            AuditList list = of(dataset);
            if (list.remaining() == 0 && !list.files().isEmpty() && !announced.contains(dataset)) {
                database.change(transaction -> announce(transaction, list));
                announced.add(dataset);
            }
        }
        return INTERVAL;
    }

    private void refresh(String dataset) {
        LateAudits before = known.getOrDefault(dataset, LateAudits.NONE);
        try {
            LateAudits now = before.refreshed(hdfs, dataset);
            if (!now.equals(before)) {
                known.put(dataset, now);
                onChange.run();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the audits of " + dataset + " can't be read", e);
        }
    }

    /** The message has no names and no amounts, so an erasure need not find it. */
    private void announce(Transaction transaction, AuditList list) {
        for (long chatId : chats.subscribed(transaction, clock.instant(), list.dataset())) {
            String key = "audit:" + list.dataset() + ":" + chatId;
            if (!messages.exists(transaction, key)) {
                messages.put(transaction, key, chatId, text(list, messages.texts(transaction, chatId)));
            }
        }
    }

    private Content.Text text(AuditList list, Texts texts) {
        HtmlText text = new HtmlText(texts)
                .text("⚠️ ")
                .bold(texts.get("audited.title"))
                .line()
                .dataset(datasets.title(list.dataset()))
                .line();
        for (LateAudit.Group group : LateAudit.Group.values()) {
            if (!list.of(group).isEmpty()) {
                text.line()
                        .text(texts.get("audited.count." + group, list.of(group).size()));
            }
        }
        return NextStep.toPage(text.line().line().say("audited.chat").markup(), texts);
    }
}
