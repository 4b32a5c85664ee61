package io.gavel.text;

/** Joins the parts in which the JDK's WebSocket client hands over a text message. That client has no bound itself. */
public final class MessageParts
{
    /** In characters. It suits every message of Gavel's servers, except a book with all its levels. */
    public static final int LENGTH_MAX = 1 << 20;

    private final StringBuilder text = new StringBuilder();
    private final int lengthMax;

    public MessageParts(final int lengthMax)
    {
        this.lengthMax = lengthMax;
    }

    /**
     * Returns the whole message with its last part, and null before.
     *
     * @throws IllegalStateException if the message is too long. When a listener lets it pass, the JDK stops reading
     *                               and calls the listener's {@code onError}.
     */
    public String add(final CharSequence part, final boolean isLast)
    {
        if (part.length() > lengthMax - text.length())
        {
            throw new IllegalStateException("a message has more than " + lengthMax + " characters");
        }
        text.append(part);
        if (!isLast)
        {
            return null;
        }
        final String message = text.toString();
        text.setLength(0);
        return message;
    }
}
