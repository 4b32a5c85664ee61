package io.gavel.engine.command;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.capacity.Reserve;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.Answer;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.table.RowTable;
import io.gavel.schema.AdminReportEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.venue.Feature;
import io.gavel.venue.Why;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.gavel.schema.RejectReason.NONE;

/** What the handler of an admin command knows of the command that is being executed, and how it answers. */
public final class CommandContext
{
    /** The number of an enum's null value on the wire. */
    public static final int NULL_RAW = 255;

    private static final String WHY_LETTERS = " " + SymbolTable.PRINTABLE;

    public final Venue venue;
    public final EventEncoder events;
    public final ReportEncoder reports;
    public final Reserve reserve;

    private final Admission admission;
    private final Answer copyAnswer = new Answer();
    private final UnsafeBuffer lack = new UnsafeBuffer(new byte[AdminReportEncoder.whyEncodingLength()]);
    private InboundMessage frame;
    private int participantId;
    private Connection connection;
    private long sessionId;
    private Answer answer;
    // Holds the reason that the command gives, null where there is none to repeat.
    private DirectBuffer why;
    private long lackingBalance;
    private boolean isRepeat;
    private boolean hasLoggedCopy;

    public CommandContext(final Venue venue, final EventEncoder events, final ReportEncoder reports)
    {
        this.venue = venue;
        this.events = events;
        this.reports = reports;
        admission = new Admission(venue);
        reserve = new Reserve(venue);
    }

    /** Turns to a client's command, which acts for a participant. */
    public void begin(final InboundMessage message, final int forId, final Connection from, final Answer outcome)
    {
        frame = message;
        participantId = forId;
        connection = from;
        sessionId = from.ownerSessionId();
        answer = outcome;
        why = null;
        isRepeat = false;
        hasLoggedCopy = false;
    }

    /** Turns to a copy of what shard 0 has permitted and answered already. */
    public void beginCopy(final InboundMessage message, final long courierSessionId)
    {
        frame = message;
        participantId = Limits.FIRST_OPERATOR_ID;
        connection = null;
        sessionId = courierSessionId;
        answer = copyAnswer;
        answer.set(0, 0, NONE);
    }

    /** Whether the command, which lies in this buffer, gives a valid reason. Only then does its report repeat that. */
    public boolean takeWhy(final DirectBuffer buffer)
    {
        final boolean isValid = venue.behaviour().has(Feature.UTF8_REASONS) ? Why.isValid(buffer, whyOffset()) :
            SymbolTable.isText(WHY_LETTERS, buffer, whyOffset(), AdminReportEncoder.whyEncodingLength());
        why = isValid ? buffer : null;
        return isValid;
    }

    // Every admin command ends with it, but for fields that later versions added.
    private int whyOffset()
    {
        return frame.fieldsEnd() - AdminReportEncoder.whyEncodingLength();
    }

    public InboundMessage message()
    {
        return frame;
    }

    /** For whom the command acts. A gateway may have sent it. */
    public int participantId()
    {
        return participantId;
    }

    /** Null for a copy from another shard, which gets no report. */
    public Connection connection()
    {
        return connection;
    }

    /** The sender's session, which is spared where the command ends sessions. */
    public long sessionId()
    {
        return sessionId;
    }

    public boolean isCopy()
    {
        return null == connection;
    }

    /** The log time at which shard 0 took a copied command, where its version tells that; else now. */
    public long decidedNs()
    {
        final boolean hasVersion = isCopy() && venue.hasVersionedControls() && -frame.firstField() > 0;

        return hasVersion ? Math.min(-frame.firstField(), venue.timeNs()) : venue.timeNs();
    }

    /** Whether the command is a trader's, who may touch only what is his own. */
    public boolean isOfTrader()
    {
        return !isCopy() && Role.TRADER == venue.participants().get(participantId).role();
    }

    public boolean ownsAccount(final long accountId)
    {
        return venue.accounts().exists(accountId) && participantId == venue.accounts().participantId((int)accountId);
    }

    /** Whether a debt of its trader's keeps all that an account has in the venue, or may do so. */
    public boolean isHeldBackByDebt(final int accountId)
    {
        return venue.behaviour().has(Feature.TRADER_DEBTS) &&
            (venue.accounts().debtors().hasOwnerOf(accountId) || venue.shards().awaitsDebts());
    }

    /** The reason for a command that {@link #isHeldBackByDebt}. */
    public RejectReason heldBack()
    {
        if (venue.shards().awaitsDebts())
        {
            return RejectReason.SHARD_NOT_READY;
        }
        return venue.behaviour().has(Feature.TRUE_REASONS) ?
            RejectReason.TRADER_IN_DEBT : RejectReason.INSUFFICIENT_BALANCE;
    }

    /** Whether a credit would only pay an account's debt. A closed account takes that much. */
    public boolean onlyPaysDebt(final int accountId, final int assetId, final long amountMinor)
    {
        return venue.behaviour().has(Feature.TRADER_DEBTS) &&
            amountMinor <= venue.accounts().funds().debtMinor(accountId, assetId);
    }

    /** Whether money that comes to an account would pay its trader's debt, so that it may use the reserve. */
    public boolean hasRoomToPayDebt(final int accountId, final int assetId)
    {
        final int traderId = venue.accounts().participantId(accountId);

        return venue.behaviour().has(Feature.DEBTS_AND_CHECKS_WHEN_FULL) &&
            venue.accounts().debtors().accountsOf(traderId, assetId).length > 0 && reserve.coversDebtPayment();
    }

    /** Whether the sender may add so many bytes to a table. A refused copy would hold up all that follow it. */
    public boolean hasRoomFor(final Table table, final long bytes)
    {
        return admission.hasRoomFor(table, bytes, venue.participants().get(participantId)) ||
            isCopy() && reserve.coversAid(bytes);
    }

    /** Whether the sender would fetch funds from other shards, and send the command again. */
    public boolean mayAskForFunds()
    {
        return !isCopy() && venue.shards().isSharded() && venue.shards().usesAllShards(connection) && !frame.isFunded();
    }

    /** The reason for a command that a balance can't pay. NEEDS_FUNDS names it by resultId, and the lack by why. */
    public RejectReason lacks(final int accountId, final int assetId, final long lackMinor)
    {
        lackingBalance = RowTable.key(accountId, assetId);
        lack.setMemory(0, lack.capacity(), (byte)0);
        lack.putStringWithoutLengthAscii(0, "lacks " + Math.max(1, lackMinor));

        return mayAskForFunds() ? RejectReason.NEEDS_FUNDS : RejectReason.INSUFFICIENT_BALANCE;
    }

    /** Emits AdminReport, with what the command made. True where the reason is NONE, and it is to be carried out. */
    public boolean answer(final long resultId, final RejectReason reason)
    {
        final boolean isDone = NONE == reason;
        answer.set(isDone ? resultId : RejectReason.NEEDS_FUNDS == reason ? lackingBalance : 0, venue.eventSeq() + 1,
            reason);
        if (!isCopy())
        {
            final boolean asks = RejectReason.NEEDS_FUNDS == reason && venue.behaviour().has(Feature.NEEDED_FUNDS);
            reports.admin(connection, participantId, frame.firstField(), frame.templateId(), answer.resultId, reason,
                asks ? lack : why, asks ? 0 : whyOffset());
        }
        return isDone;
    }

    /**
     * Emits AdminReport for a command that waits for a second person. The SDK of 0.5.0 gives the proposal's id only
     * with NOT_PERMITTED. With another reason, its programs would take a command that may still be executed as refused.
     */
    public void answerWithProposal(final long proposalId)
    {
        answer.set(proposalId, venue.eventSeq() + 1, RejectReason.NOT_PERMITTED);
        reports.admin(connection, participantId, frame.firstField(), frame.templateId(), proposalId,
            RejectReason.NOT_PERMITTED, why, whyOffset());
    }

    /** What the command was answered with. */
    public RejectReason reason()
    {
        return answer.reason;
    }

    /** Notes that the command was executed before, and is only answered again. */
    public void markRepeat()
    {
        isRepeat = true;
    }

    public boolean isRepeat()
    {
        return isRepeat;
    }

    /** Keeps a copy for the other shards, which get it in place of the command itself. */
    public void logCopy(final byte[] copy)
    {
        hasLoggedCopy = true;
        venue.shards().copies.add(copy);
    }

    public boolean hasLoggedCopy()
    {
        return hasLoggedCopy;
    }

    /** What a number of the wire means, of values that are numbered from 1 and end with the null value. */
    public static <E> E known(final E[] values, final int raw)
    {
        return values[raw >= 1 && raw < values.length ? raw - 1 : values.length - 1];
    }
}
