package io.gavel.trading.fix;

import quickfix.Group;
import quickfix.Message;
import quickfix.MessageFactory;
import quickfix.field.MsgType;

/** Makes messages that are read by their tags. The engine's own factory loads a class for each type and version. */
final class PlainMessages implements MessageFactory
{
    static Message of(final String msgType)
    {
        final Message message = new Message();
        message.getHeader().setString(MsgType.FIELD, msgType);
        return message;
    }

    @Override
    public Message create(final String beginString, final String msgType)
    {
        return of(msgType);
    }

    /** The engine makes groups from the dictionary, and never calls this. */
    @Override
    public Group create(final String beginString, final String msgType, final int countTag)
    {
        throw new UnsupportedOperationException("a group has no class of its own: " + countTag);
    }
}
