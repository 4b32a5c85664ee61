package io.gavel.trading.fix;

import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.RejectLogon;
import quickfix.field.HeartBtInt;
import quickfix.field.MaxMessageSize;
import quickfix.field.TestMessageIndicator;

/**
 * What a Logon asks of its connection.
 *
 * @param messageBytesMax of a message for the broker.
 */
record LogonTerms(boolean isTest, int messageBytesMax)
{
    static final LogonTerms USUAL = new LogonTerms(false, Integer.MAX_VALUE);

    private static final int MESSAGE_BYTES_MIN = 1_024;

    static LogonTerms agreeTo(final Message logon, final SessionDefinition session, final boolean isTestVenue)
        throws FieldNotFound, RejectLogon
    {
        if (session.heartbeatSeconds != 0 && session.heartbeatSeconds != logon.getInt(HeartBtInt.FIELD))
        {
            throw new RejectLogon("expected HeartBtInt=" + session.heartbeatSeconds);
        }
        final boolean isTest =
            logon.isSetField(TestMessageIndicator.FIELD) && logon.getBoolean(TestMessageIndicator.FIELD);
        if (isTest && !isTestVenue)
        {
            throw new RejectLogon("TestMessageIndicator (464): expected N, as this venue's orders are real. " +
                "The operator of a test venue allows Y with --fix-test-venue");
        }
        final int bytesMax = logon.isSetField(MaxMessageSize.FIELD) ? logon.getInt(MaxMessageSize.FIELD) : 0;
        if (bytesMax != 0 && bytesMax < MESSAGE_BYTES_MIN)
        {
            throw new RejectLogon("MaxMessageSize (383): expected at least " + MESSAGE_BYTES_MIN);
        }
        return new LogonTerms(isTest, bytesMax == 0 ? USUAL.messageBytesMax : bytesMax);
    }

    /** Completes the gateway's own Logon. */
    void confirm(final Message answer)
    {
        if (isTest)
        {
            answer.setBoolean(TestMessageIndicator.FIELD, true);
        }
        if (messageBytesMax != USUAL.messageBytesMax)
        {
            answer.setInt(MaxMessageSize.FIELD, Transport.MESSAGE_BYTES_MAX);
        }
    }
}
