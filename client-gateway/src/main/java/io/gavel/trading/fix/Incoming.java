package io.gavel.trading.fix;

import quickfix.Message;
import quickfix.field.MsgType;

/**
 * A broker's message that the dictionary allows.
 *
 * @param text   as it came.
 * @param header with the trailer's fields.
 */
record Incoming(String text, String type, Fields header, Fields body)
{
    /** Of a message that the engine has parsed. */
    static Incoming of(final Message parsed)
    {
        final Fields header = new Fields().addAll(parsed.getHeader()).addAll(parsed.getTrailer());
        return new Incoming(parsed.toRawString(), header.text(MsgType.FIELD), header, new Fields().addAll(parsed));
    }
}
