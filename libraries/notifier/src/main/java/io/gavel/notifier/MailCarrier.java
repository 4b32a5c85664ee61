package io.gavel.notifier;

import io.gavel.process.Threads;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import org.agrona.CloseHelper;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import java.util.Date;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Hands mails to the operator's mail server, over a few connections that stay open. */
final class MailCarrier implements Carrier
{
    private static final Logger LOGGER = System.getLogger(MailCarrier.class.getName());
    private static final int CONNECTIONS = 4;
    private static final int ENCODED_WORD_CHARACTERS = 10;
    // Replies about the logon (RFC 4954), the sender or its quota, and this host. Postfix and Exim hold them back
    // until RCPT, and Microsoft until the end of DATA. An address that a reply quotes has no space, so it can't match.
    private static final Pattern ABOUT_ALL_MAIL = Pattern.compile("(?i)^(432|53[0458])|" +
        "^\\d{3}[ -][45]\\.(1\\.[78]|2\\.252|4\\.5|7\\.(8|57|60))\\s|authentication (is )?required|" +
        "(sender address|client host|helo command) rejected|sender verify failed");
    // At RCPT, these may be about one recipient, or about a setting that the operator will mend.
    private static final Pattern ABOUT_POLICY =
        Pattern.compile("(?i)^\\d{3}[ -]5\\.7\\.|relay(ing)? (access |not |denied)|to relay");

    private final NotifierSettings settings;
    private final MailServer server;
    private final Clock clock;
    private final Session session;
    // Null where a password logs on.
    private final MailTokens tokens;
    private final Queue<Transport> idle = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS, Threads.daemons("notifier-mail"));

    MailCarrier(final NotifierSettings settings, final Clock clock)
    {
        this.settings = settings;
        this.clock = clock;
        server = settings.mailServer();
        session = Session.getInstance(server.properties());
        tokens = null == server.oauth() ? null : new MailTokens(server.oauth(), settings.proxy(), clock);
    }

    @Override
    public CompletableFuture<Result> send(final Message message, final Contacts contacts)
    {
        return Mail.of(message, contacts, settings)
            .map(mail -> CompletableFuture.supplyAsync(() -> deliver(message.id(), mail), threads))
            .orElse(completedFuture(Result.DONE));
    }

    private Result deliver(final String id, final Mail mail)
    {
        Transport connection = idle.poll();
        try
        {
            if (null == connection || !connection.isConnected())
            {
                connection = session.getTransport("smtp");
                connection.connect(
                    server.host(), server.port(), server.user(), null == tokens ? server.password() : tokens.token());
            }
        }
        catch (final MessagingException e)
        {
            if (null != tokens && e instanceof AuthenticationFailedException)
            {
                tokens.forget();
            }
            return new Result(Verdict.OUTAGE, server.host() + ":" + server.port() + ": " + Carrier.reason(e) +
                (Carrier.reason(e).contains("certification path") ? ": name its authority in mail.ca.file" : ""));
        }

        try
        {
            final MimeMessage mime = mime(id, mail);
            connection.sendMessage(mime, mime.getAllRecipients());
            idle.add(connection);
            return Result.DONE;
        }
        catch (final MessagingException e)
        {
            hangUp(connection);
            return new Result(verdict(e), Carrier.reason(e));
        }
    }

    /** A server that refuses the sender would refuse each mail. A later reply says whom it is about. */
    private static Verdict verdict(final MessagingException failure)
    {
        final String reply = Carrier.reason(failure);
        if (ABOUT_ALL_MAIL.matcher(reply).find())
        {
            return Verdict.OUTAGE;
        }
        int code = 0;
        for (Throwable cause = failure; null != cause; cause = cause.getCause())
        {
            if (cause instanceof SMTPSendFailedException refusal)
            {
                if (refusal.getCommand().startsWith("MAIL"))
                {
                    return Verdict.OUTAGE;
                }
                code = refusal.getReturnCode();
            }
            else if (cause instanceof SMTPAddressFailedException refusal && !ABOUT_POLICY.matcher(reply).find())
            {
                code = refusal.getReturnCode();
            }
        }
        return 5 == code / 100 ? Verdict.REFUSED : Verdict.RETRY;
    }

    private MimeMessage mime(final String id, final Mail mail) throws MessagingException
    {
        final MimeMessage mime = new MimeMessage(session);
        mime.setFrom(server.from());
        mime.setRecipient(MimeMessage.RecipientType.TO, new InternetAddress(mail.to(), true));
        mime.setSentDate(Date.from(clock.instant()));
        mime.setSubject(mail.subject(), "UTF-8");
        if (mail.subject().contains("=?"))
        {
            mime.setHeader("Subject", MimeUtility.fold("Subject: ".length(), encoded(mail.subject())));
        }
        mime.setText(mail.text(), "UTF-8");
        mime.setHeader("Auto-Submitted", "auto-generated");
        mime.setHeader("List-Unsubscribe", "<" + mail.unsubscribeUrl() + ">");
        mime.setHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
        mime.saveChanges();
        mime.setHeader("Message-ID", "<" + id + server.from().getAddress().replaceFirst(".*@", "@") + ">");
        return mime;
    }

    /** The library leaves ASCII as it is, and a reader would then decode text that looks like an encoded word. */
    private static String encoded(final String subject)
    {
        final int[] points = subject.codePoints().toArray();
        final StringJoiner words = new StringJoiner(" ");
        for (int i = 0; i < points.length; i += ENCODED_WORD_CHARACTERS)
        {
            final String part = new String(points, i, Math.min(ENCODED_WORD_CHARACTERS, points.length - i));
            words.add("=?UTF-8?B?" + Base64.getEncoder().encodeToString(part.getBytes(StandardCharsets.UTF_8)) + "?=");
        }
        return words.toString();
    }

    private static void hangUp(final Transport connection)
    {
        try
        {
            connection.close();
        }
        catch (final MessagingException e)
        {
            LOGGER.log(Level.DEBUG, "the mail server did not take the goodbye", e);
        }
    }

    @Override
    public int underWayMax()
    {
        return CONNECTIONS;
    }

    @Override
    public void close()
    {
        threads.execute(() -> idle.forEach(MailCarrier::hangUp));
        threads.shutdown();
        CloseHelper.close(tokens);
    }
}
