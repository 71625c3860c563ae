package io.landfall.bot;

import io.landfall.bot.chat.telegram.TelegramApi;
import io.landfall.bot.chat.telegram.TokenRefusedException;
import io.landfall.bot.chat.telegram.UnreachableException;
import io.landfall.bot.mail.MailAccount;
import io.landfall.bot.mail.SmtpClient;
import io.landfall.bot.report.OutboxDocuments;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.Settings;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.io.IOException;

/** For {@code ./landfall doctor}: logs in at Telegram or at the mail server with the bot's settings, and sends nothing. */
public final class ConnectionCheck {
    private ConnectionCheck() {}

    /** Takes {@code Telegram} or {@code SMTP}. Prints one line, and exits with 1 if that is a problem. */
    @SuppressWarnings("SystemOut") // the doctor reads it
    public static void main(String[] arguments) {
        try {
            BotSettings settings = BotSettings.of(Settings.of(System.getenv()));
            System.out.println(
                    arguments[0].equals("SMTP") ? mail(settings.mail().orElseThrow()) : telegram(settings));
            System.exit(0);
        } catch (InvalidSettingsException | TokenRefusedException | IOException e) {
            System.out.println(String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
            System.exit(1);
        }
    }

    private static String telegram(BotSettings settings) throws TokenRefusedException, IOException {
        WebHdfsFiles hdfs = WebHdfsFiles.at(settings.webHdfs(), settings.hdfs());
        try (TelegramApi api =
                new TelegramApi(settings.token(), settings.api(), new OutboxDocuments(settings.outbox()), hdfs)) {
            return "the token is that of @" + api.userName();
        } catch (UnreachableException e) {
            throw new IOException(
                    settings.api() + " does not answer (" + e.getMessage()
                            + "); check the connection, LANDFALL_TELEGRAM_API and LANDFALL_PROXY",
                    e);
        }
    }

    private static String mail(MailAccount account) throws IOException {
        String host = account.server().getHost();
        try {
            SmtpClient.tryLogin(account);
            return host + " accepts the connection";
        } catch (AuthenticationFailedException e) {
            throw new IOException(
                    host + " refuses the login (" + e.getMessage()
                            + "); correct the user in LANDFALL_MAIL_SERVER, or LANDFALL_MAIL_PASSWORD",
                    e);
        } catch (MessagingException e) {
            throw new IOException(
                    host + " can't be used (" + e.getMessage()
                            + "); check LANDFALL_MAIL_SERVER: usually smtps:// on port 465, or smtp:// on 587",
                    e);
        }
    }
}
