package io.gavel.trading.fix;

import quickfix.Log;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** What the engine says of a connection, without credentials, and no more than a hostile client may cause. */
final class SessionLog implements Log
{
    static final System.Logger LOGGER = System.getLogger(SessionLog.class.getPackageName());

    private static final int WARNINGS_MAX = 20;
    private static final int LENGTH_MAX = 500;

    private final String name;
    private int warnings;

    SessionLog(final String name)
    {
        this.name = name;
    }

    @Override
    public void onIncoming(final String message)
    {
        log(Level.TRACE, message);
    }

    @Override
    public void onOutgoing(final String message)
    {
        log(Level.TRACE, message);
    }

    void onOutgoing(final ByteBuffer message)
    {
        if (LOGGER.isLoggable(Level.TRACE))
        {
            onOutgoing(ISO_8859_1.decode(message.duplicate()).toString());
        }
    }

    @Override
    public void onEvent(final String text)
    {
        log(Level.DEBUG, text);
    }

    @Override
    public void onWarnEvent(final String text)
    {
        onErrorEvent(text);
    }

    @Override
    public void onErrorEvent(final String text)
    {
        log(warnings++ < WARNINGS_MAX ? Level.WARNING : Level.DEBUG, text);
    }

    @Override
    public void clear()
    {
        // The lines belong to the process's log.
    }

    void log(final Level level, final String text)
    {
        if (LOGGER.isLoggable(level))
        {
            LOGGER.log(level, "FIX " + name + ": " + text.substring(0, Math.min(text.length(), LENGTH_MAX))
                .replaceAll("\\b(96|554|925|1402|1404)=[^\001]*", "$1=***").replaceAll("\\p{Cntrl}", "|"));
        }
    }
}
