package io.gavel.engine.participant;

import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.SortedKeys;
import io.gavel.engine.table.Words;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** How staff log on: each one's rule, the venue's demand, and the passes that consoles have given. */
public final class StaffLogons
{
    public static final int RULES_MAX = 4_096;
    public static final int PASSES_MAX = 1_024;
    public static final int PASSES_OF_ONE_MAX = 16;
    public static final long PASS_NS_MAX = 3_600_000_000_000L;

    /** The name of the operator whose logon is set aside for the couriers between shards. */
    public static final String COURIER = "courier";

    /** In place of a pass's id. */
    public static final long BY_PASSWORD = 0;

    /** In the order of their last renewals. Each shard has its own. */
    public final List<Pass> passes = new ArrayList<>();

    /** Whether every PERSON on the staff needs a pass. */
    public boolean isDemanded;

    /** When a session of an emergency logon last began or ended: log time, 0 for never. */
    public long emergencyNs;

    /** When a reset, an exemption or the end of a demand last raised the alert: log time, 0 for never. */
    public long loosenedNs;

    public final Proposals proposals = new Proposals();

    // Invariant: both have just those whose rule is not the usual one.
    private final Int2ObjectHashMap<Rule> rules = new Int2ObjectHashMap<>();
    private final SortedKeys ids = new SortedKeys();

    /**
     * @param factorId by which the consoles know his second factors; else 0.
     * @param subject  a hash of what the PROVIDER knows him by; empty before his first sign-on.
     */
    public record Rule(LogonKind kind, long factorId, String subject)
    {
        public static final Rule USUAL = new Rule(LogonKind.PERSON, 0, "");

        public boolean isUsual()
        {
            return LogonKind.PERSON == kind && 0 == factorId;
        }

        /** Whether an operator has handed him to the provider, and nobody has signed on as him. */
        public boolean isUnclaimed()
        {
            return LogonKind.PROVIDER == kind && subject.isEmpty();
        }

        /** An exemption holds only in the roles whose logons are listed, so none comes back unseen with a role. */
        public boolean fits(final Role role)
        {
            return switch (kind)
            {
                case SERVICE -> isStaff(role);
                case EMERGENCY -> Role.OPERATOR == role;
                case CONSOLE -> Role.MARKET_DATA_READER == role;
                default -> isPersonal();
            };
        }

        /** False for a logon that programs use, or that several people may know. */
        public boolean isPersonal()
        {
            return LogonKind.PERSON == kind || LogonKind.PROVIDER == kind;
        }
    }

    /** A temporary password. It has the salt and the iterations of its owner's, so that one challenge fits both. */
    public record Pass(int participantId, byte[] storedKey, long expireTimeNs, long timerId)
    {
        /** Above 0. */
        public long id()
        {
            return Words.get(storedKey, 0) >>> 1 | 1;
        }
    }

    public static boolean isStaff(final Role role)
    {
        return Role.OPERATOR == role || Role.RISK_OFFICER == role;
    }

    public Rule rule(final int participantId)
    {
        return rules.getOrDefault(participantId, Rule.USUAL);
    }

    public void rule(final int participantId, final Rule rule)
    {
        ids.set(participantId, !rule.isUsual());
        if (rule.isUsual())
        {
            rules.remove(participantId);
        }
        else
        {
            rules.put(participantId, rule);
        }
    }

    /** Those whose rule is not the usual one, ascending. */
    public int[] ids()
    {
        final int[] all = new int[ids.count()];
        Arrays.setAll(all, (i) -> (int)ids.at(i));
        return all;
    }

    public boolean hasRoomForRule(final int participantId)
    {
        return rules.size() < RULES_MAX || rules.containsKey(participantId);
    }

    public boolean isConsole(final Participant participant)
    {
        return Role.MARKET_DATA_READER == participant.role() &&
            LogonKind.CONSOLE == rule(participant.participantId()).kind;
    }

    public boolean isEmergency(final int participantId)
    {
        return LogonKind.EMERGENCY == rule(participantId).kind;
    }

    /** Whether a logon of staff is one person's alone. The venue's files have two passwords of operators. */
    public boolean isOnePerson(final Participant participant)
    {
        return isStaff(participant.role()) && Limits.FIRST_OPERATOR_ID != participant.participantId() &&
            !COURIER.equals(participant.name()) && rule(participant.participantId()).isPersonal();
    }

    /**
     * Whether an operator may bring what a shard believes unchecked. That could make money, so under two-person
     * control only the couriers' own logon may, and only as long as nobody has made it a person's.
     */
    public boolean mayBeCourier(final Participant operator)
    {
        return !proposals.isControlOn || isCourier(operator);
    }

    public boolean isCourier(final Participant operator)
    {
        final Rule rule = rule(operator.participantId());
        final boolean isOfPrograms = rule.isUsual() || LogonKind.SERVICE == rule.kind;

        return isOfPrograms && COURIER.equals(operator.name());
    }

    /** Whether his password opens no session. */
    public boolean needsPass(final Participant participant)
    {
        final Rule rule = rule(participant.participantId());
        final boolean isExempt = LogonKind.SERVICE == rule.kind || LogonKind.EMERGENCY == rule.kind;
        return isStaff(participant.role()) && !isExempt && (isDemanded || !rule.isUsual());
    }

    /** Whether people can fall back on an operator with this rule while no console runs. */
    public boolean isFallback(final Rule rule)
    {
        return LogonKind.EMERGENCY == rule.kind || !isDemanded && (rule.isUsual() || LogonKind.SERVICE == rule.kind);
    }

    /** Whether a participant may have a session by a pass, or {@link #BY_PASSWORD}. */
    public boolean admits(final Participant participant, final long passId)
    {
        return null == participant ||
            (BY_PASSWORD == passId ? !needsPass(participant) : null != pass(participant.participantId(), passId));
    }

    /** Null where he has no such pass. */
    public Pass pass(final int participantId, final long passId)
    {
        for (final Pass each : passes)
        {
            if (participantId == each.participantId && passId == each.id())
            {
                return each;
            }
        }
        return null;
    }

    public List<Pass> passesOf(final int participantId)
    {
        final List<Pass> found = new ArrayList<>(passes);
        found.removeIf((each) -> participantId != each.participantId);
        return found;
    }
}
