package io.gavel.notifier;

import io.gavel.format.Sha256;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * A row of a channel's queue.
 *
 * @param id        the same in each attempt, so that a receiver can tell a repeat.
 * @param text      for people. A digest has a line for each notice.
 * @param body      for a webhook; else empty.
 * @param target    the URL of an alert's own webhook, the address that is to be confirmed, or the ids of the browsers
 *                  that have a push already. Else empty.
 * @param triggerId of an {@link AlertCall}; else 0.
 * @param notices   that it stands for; 0 where it must never become part of a digest.
 * @param mayBeMail whether it goes by e-mail if push fails.
 * @param attempts  that were begun.
 */
record Message(String id, String person, Channel channel, String type, long timeMs, String text, String body,
    String target, long triggerId, long notices, boolean mayBeMail, int attempts)
{
    static final String COLUMNS =
        "id, person, channel, type, time_ms, text, body, target, trigger_id, notices, may_be_mail, attempts";
    static final String DIGEST = "digest";
    static final String CONFIRMATION = "address.confirmation";

    // The stored states.
    static final int WAITING = 0;
    static final int SENDING = 1;
    static final int DELIVERED = 2;
    static final int DEAD = 3;

    private static final int ID_BYTES = 16;

    static Message read(final ResultSet row) throws SQLException
    {
        return new Message(row.getString("id"), row.getString("person"), Channel.valueOf(row.getString("channel")),
            row.getString("type"), row.getLong("time_ms"), row.getString("text"), row.getString("body"),
            row.getString("target"), row.getLong("trigger_id"), row.getLong("notices"),
            0 != row.getInt("may_be_mail"), row.getInt("attempts"));
    }

    /** The same id for the same parts. */
    static String idOf(final String... parts)
    {
        final byte[] hash = Sha256.newDigest().digest(String.join("\n", parts).getBytes(StandardCharsets.UTF_8));
        return "msg_" + HexFormat.of().formatHex(hash, 0, ID_BYTES);
    }

    /** In the order of {@link #COLUMNS}. */
    List<Object> values()
    {
        return List.of(id, person, channel.name(), type, timeMs, text, body, target, triggerId, notices,
            mayBeMail ? 1 : 0, attempts);
    }

    /** What stands for it in a subject or a list. */
    String title()
    {
        return DIGEST.equals(type) ?
            String.format(Locale.ROOT, "%,d more %s", notices, 1 == notices ? "notice" : "notices") :
            text.lines().findFirst().orElse("");
    }

    /** The text, and how many notices of a digest it leaves out. */
    String fullText()
    {
        final long leftOut = DIGEST.equals(type) ? notices - text.lines().count() : 0;
        return 0 == leftOut ? text : String.format(Locale.ROOT, "%s\nand %,d more", text, leftOut);
    }

    Message nextAttempt()
    {
        return new Message(
            id, person, channel, type, timeMs, text, body, target, triggerId, notices, mayBeMail, attempts + 1);
    }

    /** What e-mail says in place of a push that failed. */
    Message asMail()
    {
        return new Message(
            idOf(id, Channel.EMAIL.name()), person, Channel.EMAIL, type, timeMs, text, "", "", 0, notices, false, 0);
    }
}
