package io.landfall.bot.mail;

import io.landfall.bot.outgoing.Content;
import io.landfall.bot.telegram.DocumentSource;
import io.landfall.bot.telegram.UndeliverableException;
import io.landfall.contract.ledger.LedgerFiles;
import jakarta.activation.DataHandler;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Properties;

/** Hands one mail to the server of an account. */
public final class SmtpClient {
    private static final String TIMEOUT_MILLIS = "30000";

    private final MailAccount account;
    private final DocumentSource documents;
    private final LedgerFiles tables;

    SmtpClient(MailAccount account, DocumentSource documents, LedgerFiles tables) {
        this.account = account;
        this.documents = documents;
        this.tables = tables;
    }

    void send(String address, String subject, Content content)
            throws MessagingException, IOException, UndeliverableException {
        Session session = Session.getInstance(properties(account));
        MimeMessage message = new MimeMessage(session);
        message.setFrom(new InternetAddress(account.from()));
        message.setRecipient(Message.RecipientType.TO, new InternetAddress(address));
        message.setSubject(subject, StandardCharsets.UTF_8.name());
        message.setHeader("Auto-Submitted", "auto-generated"); // RFC 3834: no out-of-office replies
        message.setContent(parts(content));
        message.saveChanges();
        try (Transport transport = session.getTransport()) {
            connect(transport, account);
            transport.sendMessage(message, message.getAllRecipients());
        }
    }

    /** Connects and logs in, and sends nothing. */
    public static void tryLogin(MailAccount account) throws MessagingException {
        try (Transport transport = Session.getInstance(properties(account)).getTransport()) {
            connect(transport, account);
        }
    }

    private static void connect(Transport transport, MailAccount account) throws MessagingException {
        transport.connect(account.user().orElse(null), account.user().isPresent() ? account.password() : null);
    }

    private MimeMultipart parts(Content content) throws MessagingException, IOException, UndeliverableException {
        if (content instanceof Content.Table table) {
            byte[] bytes = tables.read(table.path())
                    .orElseThrow(() -> new UndeliverableException("the table was removed meanwhile"));
            return new MimeMultipart(text(table.caption()), attachment(table.name(), bytes));
        }
        if (content instanceof Content.Report report) {
            MimeMultipart parts = new MimeMultipart(text(report.caption()));
            for (Content.Document document : report.documents()) {
                parts.addBodyPart(attachment(document.name(), documents.read(document)));
            }
            return parts;
        }
        return new MimeMultipart(text(((Content.Text) content).html()));
    }

    private static MimeBodyPart attachment(String name, byte[] bytes) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        part.setDataHandler(new DataHandler(new ByteArrayDataSource(bytes, "application/octet-stream")));
        part.setFileName(name);
        return part;
    }

    /** The chat's markup is HTML, but for its line ends. */
    private static MimeBodyPart text(String html) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        part.setText(
                "<p style=\"font-family:sans-serif;line-height:1.5\">" + html.replace("\n", "<br>\n") + "</p>",
                StandardCharsets.UTF_8.name(),
                "html");
        return part;
    }

    private static Properties properties(MailAccount account) {
        String protocol = account.server().getScheme();
        String prefix = "mail." + protocol + ".";
        Properties properties = new Properties();
        properties.setProperty("mail.transport.protocol", protocol);
        properties.setProperty(prefix + "host", account.server().getHost());
        if (account.server().getPort() > 0) {
            properties.setProperty(
                    prefix + "port", Integer.toString(account.server().getPort()));
        }
        properties.setProperty(prefix + "auth", Boolean.toString(account.user().isPresent()));
        properties.setProperty(prefix + "starttls.enable", "true");
        // A password never travels in the open.
        properties.setProperty(
                prefix + "starttls.required",
                Boolean.toString(protocol.equals("smtp") && account.user().isPresent()));
        properties.setProperty(prefix + "connectiontimeout", TIMEOUT_MILLIS);
        properties.setProperty(prefix + "timeout", TIMEOUT_MILLIS);
        properties.setProperty(prefix + "writetimeout", TIMEOUT_MILLIS);
        // A failure after the server has taken the mail must not make it go twice.
        properties.setProperty(prefix + "quitwait", "false");
        return properties;
    }
}
