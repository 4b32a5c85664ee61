package io.gavel.trading.fix;

import quickfix.Message;

import java.util.stream.IntStream;

/**
 * The header fields that take an answer to the desk or client behind a session that has asked.
 *
 * @param fields as they stand in a message, and in the session's store.
 */
record Route(String fields)
{
    static final Route NONE = new Route("");

    // An answer swaps each of the sender's sub, location and OnBehalfOf ids with the target's or DeliverTo id.
    private static final int[] ASKED = {50, 142, 115, 116, 144, 57, 143, 128, 129, 145};
    private static final int[] ANSWERED = {57, 143, 128, 129, 145, 50, 142, 115, 116, 144};

    static Route backTo(final Incoming request)
    {
        String fields = "";
        for (int i = 0; i < ASKED.length; i++)
        {
            final String value = request.header().text(ASKED[i], "");
            if (!value.isEmpty())
            {
                fields += ANSWERED[i] + "=" + value + Fields.SOH;
            }
        }
        return fields.isEmpty() ? NONE : new Route(fields);
    }

    boolean isNone()
    {
        return fields.isEmpty();
    }

    Route or(final Route other)
    {
        return isNone() ? other : this;
    }

    /** Writes the fields into one of the engine's messages, unless it has a route already. */
    Message address(final Message answer)
    {
        if (!isNone() && IntStream.of(ANSWERED).noneMatch(answer.getHeader()::isSetField))
        {
            for (final String field : fields.split("\001"))
            {
                final String[] parts = field.split("=", 2);
                answer.getHeader().setString(Integer.parseInt(parts[0]), parts[1]);
            }
        }
        return answer;
    }
}
