package io.gavel.engine.participant;

import io.gavel.schema.DecideWithdrawalDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Role;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** Whether the venue is under two-person control, and the commands that wait for their second person. */
public final class Proposals
{
    public static final int COUNT_MAX = 128;
    public static final int COUNT_OF_ONE_MAX = 32;
    /** More than the longest table of fee tiers, and less than a reply holds. */
    public static final int COMMAND_BYTES_MAX = 6 * 1024;
    /** The operators that the control needs to begin by itself: it takes two to let a third back in. */
    public static final int OPERATORS_MIN = 3;
    public static final long LIFE_NS = 24 * 3_600_000_000_000L;

    /** By ascending id. Each shard has its own. Expired ones stay until the next is proposed. */
    public final List<Proposal> all = new ArrayList<>();

    public boolean isControlOn;

    /** @param command as its proposer sent it, with its header and his reason. */
    public record Proposal(long id, int proposerId, long expireTimeNs, byte[] command)
    {
        /** Whether a role may give the command, and so may see, confirm and drop it. */
        public boolean isFor(final Role role)
        {
            final int templateId = new MessageHeaderDecoder().wrap(new UnsafeBuffer(command), 0).templateId();

            return Role.OPERATOR == role ||
                Role.RISK_OFFICER == role && DecideWithdrawalDecoder.TEMPLATE_ID == templateId;
        }

        public boolean isExpired(final long nowNs)
        {
            return expireTimeNs <= nowNs;
        }
    }

    /** Turns the control on or off. No proposal is left to be confirmed under the other rule. */
    public void control(final boolean isOn)
    {
        isControlOn = isOn;
        all.clear();
    }

    /** Null where there is none, or it has expired. */
    public Proposal get(final long id, final long nowNs)
    {
        for (final Proposal each : all)
        {
            if (id == each.id && !each.isExpired(nowNs))
            {
                return each;
            }
        }

        return null;
    }

    public boolean hasRoomFor(final int proposerId)
    {
        int own = 0;
        for (final Proposal each : all)
        {
            own += proposerId == each.proposerId ? 1 : 0;
        }

        return all.size() < COUNT_MAX && own < COUNT_OF_ONE_MAX;
    }
}
