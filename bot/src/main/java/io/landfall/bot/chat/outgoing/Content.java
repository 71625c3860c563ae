package io.landfall.bot.chat.outgoing;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** What a message shows. Only {@link Text} may change after it was sent. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Content.Text.class, name = "text"),
    @JsonSubTypes.Type(value = Content.Report.class, name = "report"),
    @JsonSubTypes.Type(value = Content.Table.class, name = "table"),
    @JsonSubTypes.Type(value = Content.Toast.class, name = "toast")
})
public sealed interface Content {

    /**
     * Text with buttons.
     *
     * @param html made with {@link io.landfall.bot.text.HtmlText}
     * @param buttons rows of buttons; empty for none
     * @param silent whether the phone stays quiet
     */
    record Text(String html, List<List<Button>> buttons, boolean silent) implements Content {
        public Text {
            buttons = buttons.stream().map(List::copyOf).toList();
        }

        /** Text without buttons. */
        public static Text of(String html) {
            return new Text(html, List.of(), false);
        }
    }

    /**
     * The documents of a report, in one message.
     *
     * @param reportId the report
     * @param documents at least one
     * @param caption HTML below the documents
     */
    record Report(String reportId, String dataset, List<Document> documents, String caption) implements Content {
        public Report {
            documents = List.copyOf(documents);
        }
    }

    /**
     * A table on HDFS.
     *
     * @param name file name that people see
     * @param path below Landfall's root
     * @param caption HTML below the table
     */
    record Table(String name, String path, String caption) implements Content {}

    /**
     * A document of the outbox.
     *
     * @param name file name that people see
     * @param path path in the outbox as the event named it; checked before it is read
     * @param bytes length that it must have
     * @param sha256 hash that it must have, in hex
     */
    record Document(String name, String path, long bytes, String sha256) {}

    /**
     * The short answer to a pressed button; without it the button seems to hang.
     *
     * @param callbackId Telegram's name of the press
     * @param text up to 200 characters, empty for nothing to read
     */
    record Toast(String callbackId, String text) implements Content {}
}
