package io.landfall.bot.mail;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.internet.AddressException;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;

/**
 * Why a mail was not sent. A request that got a reply 5xx is not repeated as it is (RFC 5321, 4.2.1).
 *
 * @param reason the server's reply, or the error; external text
 */
record SmtpFailure(Kind kind, String reason) {
    private static final int FIRST_PERMANENT = 500;
    private static final int LOGIN_REQUIRED = 530;
    private static final int TOO_LARGE = 552;

    /** What another attempt could change. */
    enum Kind {
        /** The same mail may pass later. */
        TEMPORARY,
        /** This mail or its address is refused permanently. */
        MAIL,
        /** The login or our own address is refused, so no mail would pass. */
        ACCOUNT
    }

    static SmtpFailure of(Exception problem) {
        for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
            String reply = String.valueOf(cause.getMessage()).strip();
            if (cause instanceof AuthenticationFailedException) {
                return new SmtpFailure(
                        reply.startsWith("4") || reply.equals("[EOF]") ? Kind.TEMPORARY : Kind.ACCOUNT, reply);
            }
            if (cause instanceof SMTPAddressFailedException refused) {
                return new SmtpFailure(kind(refused.getCommand(), refused.getReturnCode()), reply);
            }
            if (cause instanceof SMTPSendFailedException refused) {
                return new SmtpFailure(kind(refused.getCommand(), refused.getReturnCode()), reply);
            }
            if (cause instanceof AddressException) {
                return new SmtpFailure(Kind.MAIL, reply);
            }
        }
        return new SmtpFailure(Kind.TEMPORARY, String.valueOf(problem.getMessage()));
    }

    private static Kind kind(String command, int code) {
        if (code < FIRST_PERMANENT) {
            return Kind.TEMPORARY;
        }
        return code == LOGIN_REQUIRED || (command.startsWith("MAIL") && code != TOO_LARGE) ? Kind.ACCOUNT : Kind.MAIL;
    }
}
