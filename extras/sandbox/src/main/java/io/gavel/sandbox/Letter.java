package io.gavel.sandbox;

/**
 * A message in a trader's mailbox.
 *
 * @param channel {@code EMAIL} or {@code PUSH}.
 * @param type    what it tells of, such as {@code order.filled}.
 * @param text    its first line is the notice. An e-mail has its links further down.
 */
public record Letter(String channel, String type, String subject, String text)
{
}
