package io.gavel.client.query;

import io.gavel.client.Staff;
import io.gavel.client.StaffLogon;
import io.gavel.schema.StaffQueryEncoder;
import io.gavel.schema.StaffReplyDecoder;

import java.util.ArrayList;
import java.util.List;

import static io.gavel.client.transport.Message.message;

/** The question on how staff log on. */
public final class StaffQueries
{
    private StaffQueries()
    {
    }

    /** All of them, unless the id is 0 or more, or the name is not empty. */
    public static Query<?, ?, Staff> of(final int participantId, final String name)
    {
        return new Query<StaffReplyDecoder, Staff, Staff>("the query for the staff", -1,
            (id, after) -> message(new StaffQueryEncoder()).correlationId(id).afterId((int)after)
                .participantId(participantId).name(name),
            new StaffReplyDecoder(),
            (reply, instruments, pages) ->
            {
                final List<StaffLogon> logons = new ArrayList<>();
                reply.logons().forEach((row) -> logons.add(logon(row)));
                pages.add(new Staff(reply.demanded() == 1, logons));
                return reply.nextId();
            },
            (pages) -> new Staff(
                pages.get(0).isDemanded(), pages.stream().flatMap((page) -> page.logons().stream()).toList()));
    }

    private static StaffLogon logon(final StaffReplyDecoder.LogonsDecoder row)
    {
        final byte[] salt = new byte[StaffReplyDecoder.LogonsDecoder.saltLength()];
        final byte[] keyStart = new byte[StaffReplyDecoder.LogonsDecoder.keyStartLength()];
        row.getSalt(salt, 0, salt.length);
        row.getKeyStart(keyStart, 0, keyStart.length);
        return new StaffLogon(row.participantId(), row.name(), WireEnum.ROLE.get(row.roleRaw()),
            WireEnum.LOGON_KIND.get(row.kindRaw()), row.disabled() == 1, row.needsPass() == 1, row.factorId(),
            row.passes(), row.iterations(), salt, keyStart, row.unclaimed() == 1);
    }
}
