package io.gavel.notifier;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/**
 * A message as an e-mail. It is plain text, so nothing in it can be taken for markup.
 *
 * @param unsubscribeUrl that ends all mail to this address.
 */
record Mail(String to, String subject, String text, String unsubscribeUrl)
{
    private static final int SUBJECT_LENGTH_MAX = 150;

    /** Empty where the person has no address that may get it. */
    static Optional<Mail> of(final Message message, final Contacts contacts, final NotifierSettings settings)
    {
        final Contacts.Address address = contacts.address;
        final boolean isConfirmation = Message.CONFIRMATION.equals(message.type());
        if (null == address || (isConfirmation ? !address.token().equals(message.target()) : !address.isConfirmed()))
        {
            return Optional.empty();
        }

        final String query =
            "?token=" + Texts.base64Url(message.person().getBytes(StandardCharsets.UTF_8)) + "." + address.token();
        final String unsubscribe = settings.publicUrl() + NotifierApi.UNSUBSCRIBE + query;
        final String text = isConfirmation ?
            "Somebody has asked " + settings.name() + " to send notices to this address. If that was you, " +
            "open this link within a day:\n\n" + settings.publicUrl() + NotifierApi.CONFIRM + query +
            "\n\nIf it was not, do nothing." :
            message.fullText() + "\n\n" + (Message.DIGEST.equals(message.type()) ? "Since " : "At ") +
            Instant.ofEpochSecond(message.timeMs() / 1_000);
        return Optional.of(
            new Mail(address.text(), Texts.line(settings.name() + ": " + message.title(), SUBJECT_LENGTH_MAX),
            text + "\n\nTo get no more mail from " + settings.name() + ":\n" + unsubscribe + "\n", unsubscribe));
    }
}
