package io.landfall.bot.chat.incoming;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.telegram.telegrambots.meta.api.objects.CallbackQuery;
import org.telegram.telegrambots.meta.api.objects.Document;
import org.telegram.telegrambots.meta.api.objects.Update;
import org.telegram.telegrambots.meta.api.objects.chatmember.ChatMemberUpdated;
import org.telegram.telegrambots.meta.api.objects.message.Message;

/** Takes out of an update what the bot looks at. */
final class UpdateReader {
    private static final Set<String> OUTSIDE = Set.of("left", "kicked");

    private UpdateReader() {}

    /** Never fails: what is incomplete becomes {@link Incoming.Other}. */
    static Incoming read(Update update) {
        int updateId = update.getUpdateId();
        // An edit can replace a file. An edited text is ignored, so that no command runs twice.
        Message edited = update.getEditedMessage();
        Message message = edited != null && edited.hasDocument() ? edited : update.getMessage();
        if (message != null && message.getChat() != null && message.getMigrateToChatId() != null) {
            return new Incoming.Moved(updateId, message.getChatId(), message.getMigrateToChatId());
        }
        Optional<Incoming.Document> document = message == null
                ? Optional.empty()
                : Optional.ofNullable(message.getDocument()).map(UpdateReader::document);
        if (message != null
                && (message.getText() != null
                        || document.isPresent()
                        || message.hasPhoto()
                        || message.hasVideo()
                        || message.hasVoice())
                && message.getFrom() != null
                && message.getChat() != null) {
            return new Incoming.TextMessage(
                    updateId,
                    message.getDate() == null ? 0 : message.getDate(),
                    message.getFrom().getId(),
                    message.getChatId(),
                    message.getMessageId() == null ? 0 : message.getMessageId(),
                    document.map(Incoming.Document::name).orElse(Objects.requireNonNullElse(message.getText(), "")),
                    foreign(message),
                    Optional.ofNullable(message.getFrom().getFirstName()),
                    Optional.ofNullable(message.getFrom().getLanguageCode()),
                    document,
                    topic(message));
        }
        CallbackQuery press = update.getCallbackQuery();
        if (press != null && press.getFrom() != null && press.getData() != null && press.getId() != null) {
            return pressed(updateId, press);
        }
        ChatMemberUpdated member = update.getMyChatMember();
        if (member != null && member.getChat() != null && member.getFrom() != null) {
            return membership(updateId, member);
        }
        return new Incoming.Other(updateId);
    }

    private static Incoming.Document document(Document document) {
        return new Incoming.Document(
                document.getFileId(),
                document.getFileName() == null ? "file" : document.getFileName(),
                document.getFileSize() == null ? 0 : document.getFileSize(),
                Optional.ofNullable(document.getFileUniqueId()));
    }

    private static Optional<Incoming.OtherAuthor> foreign(Message message) {
        if (message.getSenderChat() != null) {
            return Optional.of(Incoming.OtherAuthor.FOR_CHAT);
        }
        if (message.getForwardOrigin() != null) {
            return Optional.of(Incoming.OtherAuthor.FORWARDED);
        }
        return message.getViaBot() == null ? Optional.empty() : Optional.of(Incoming.OtherAuthor.VIA_BOT);
    }

    private static Incoming pressed(int updateId, CallbackQuery press) {
        if (press.getMessage() == null || press.getMessage().getChatId() == null) {
            return new Incoming.Other(updateId);
        }
        return new Incoming.PressedButton(
                updateId,
                press.getId(),
                press.getFrom().getId(),
                press.getMessage().getChatId(),
                press.getMessage().getMessageId(),
                press.getData(),
                press.getMessage() instanceof Message message ? topic(message) : Optional.empty());
    }

    private static Incoming membership(int updateId, ChatMemberUpdated member) {
        boolean inside = member.getNewChatMember() != null
                && !OUTSIDE.contains(member.getNewChatMember().getStatus());
        return new Incoming.Membership(
                updateId,
                member.getDate() == null ? 0 : member.getDate(),
                member.getFrom().getId(),
                member.getChat().getId(),
                inside);
    }

    /** Replies have a thread, too, which is no topic. */
    private static Optional<Integer> topic(Message message) {
        if (Boolean.TRUE.equals(message.getIsTopicMessage())) {
            return Optional.ofNullable(message.getMessageThreadId());
        }
        return Boolean.TRUE.equals(message.getChat().getIsForum()) ? Optional.of(0) : Optional.empty();
    }
}
