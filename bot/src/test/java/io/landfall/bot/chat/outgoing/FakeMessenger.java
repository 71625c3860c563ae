package io.landfall.bot.chat.outgoing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Shows messages in a list, and fails on request. */
public final class FakeMessenger implements Messenger {
    public final List<String> shown = new ArrayList<>();
    private final Deque<DeliveryResult> troubles = new ArrayDeque<>();
    private boolean dies;
    private IntConsumer beforeAnswer = messageId -> {};
    private int lastMessageId;

    /** What the next attempts come to instead. */
    public void failNext(DeliveryResult... deliveries) {
        troubles.addAll(List.of(deliveries));
    }

    /** People see a message before the bot hears of its number: what they do then, by that number. */
    public void beforeAnswer(IntConsumer deed) {
        beforeAnswer = deed;
    }

    /** The next message is shown, and the process is gone before it hears of it. */
    public void dieAfterNext() {
        dies = true;
    }

    @Override
    public DeliveryResult deliver(OutgoingMessage message, Optional<Integer> replyTo) {
        if (!troubles.isEmpty()) {
            return troubles.remove();
        }
        String content = message.content() instanceof Content.Text text
                ? text.html()
                : message.content() instanceof Content.Report report
                        ? report.documents().toString()
                        : message.content() instanceof Content.Table table
                                ? table.name() + " " + table.path()
                                : "toast";
        String how = message.messageId().map(id -> "edit " + id).orElse("send " + (lastMessageId + 1));
        shown.add(
                message.chatId() + " " + how + replyTo.map(id -> " reply " + id).orElse("") + ": " + content);
        if (dies) {
            dies = false;
            throw new Killed();
        }
        int messageId = message.messageId().orElseGet(() -> ++lastMessageId);
        beforeAnswer.accept(messageId);
        return new DeliveryResult.Done(messageId);
    }

    /** Stands for {@code kill -9}: nothing in the code under test catches it. */
    public static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }
}
