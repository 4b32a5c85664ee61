package io.gavel.engine.admin;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.order.OtherClusters;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.session.Session;
import io.gavel.engine.session.SessionReplies;
import io.gavel.engine.shard.Positions;
import io.gavel.engine.shard.Reopening;
import io.gavel.engine.shard.ShardMessages;
import io.gavel.engine.shard.ShardRules;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import io.gavel.venue.Roles;

/** Hands a message of shards to {@link ShardMessages}, if its sender may send it. */
public final class ShardAdapter
{
    private final Venue venue;
    private final SessionReplies rejections;
    private final ShardMessages messages;
    private final Positions positions;
    private final Reopening reopening;

    public ShardAdapter(
        final Venue venue, final EngineOutput output, final EventEncoder events, final SessionReplies rejections,
        final AdminAdapter admin)
    {
        this.venue = venue;
        this.rejections = rejections;
        messages = new ShardMessages(venue, output, events, admin.shardCommands());
        positions = new Positions(venue);
        reopening = admin.reopening();
    }

    /** The answers to what the rest of the engine asks about shards. */
    public static OtherClusters rulesOf(final Venue venue)
    {
        return new ShardRules(venue);
    }

    public static boolean takes(final int templateId)
    {
        return switch (templateId)
        {
            case ClOrdIdQueryDecoder.TEMPLATE_ID, DebtQueryDecoder.TEMPLATE_ID, ReceiveDebtsDecoder.TEMPLATE_ID,
                EventsReadDecoder.TEMPLATE_ID -> true;
            default ->
                templateId >= ShardMapQueryDecoder.TEMPLATE_ID && templateId <= ReceiveVolumesDecoder.TEMPLATE_ID;
        };
    }

    /** A message that was found whole, of a session that is open. */
    public void onMessage(final InboundMessage frame, final Session session)
    {
        final Participant own = venue.participants().get(session.participantId());
        final Participant sender = null == own ? null : venue.participants().get(frame.onBehalfOf(own.participantId()));
        final RejectReason acting =
            null == own ? RejectReason.UNKNOWN_PARTICIPANT : Permissions.checkActingFor(sender, own);
        final RejectReason reason =
            RejectReason.NONE != acting ? acting :
            !mayUse(sender, frame.templateId()) ? RejectReason.NOT_PERMITTED :
            messages.onMessage(frame, session.sessionId(), sender);
        if (RejectReason.NONE != reason)
        {
            rejections.queryRejected(session.sessionId(), frame.firstField(), reason);
        }
        onNews();
    }

    /** Answers the questions that have waited for a change. */
    public void onNews()
    {
        messages.onNews();
    }

    /** To be called at the end of each input that may change a balance. */
    public void tellPositions()
    {
        if (positions.tell())
        {
            onNews();
        }
    }

    public void onSessionClosed(final long sessionId)
    {
        messages.onSessionClosed(sessionId);
    }

    /** This shard was behind, and has all halts and kill switches now. */
    public void onCaughtUp()
    {
        reopening.onCaughtUp();
    }

    /** This shard begins an epoch with its next event. */
    public void onRestore()
    {
        messages.onRestore();
    }

    private boolean mayUse(final Participant sender, final int templateId)
    {
        final Role role = sender.role();
        final boolean isStaff = Permissions.seesAll(role) &&
            !venue.killSwitches().isKilledByVenue(Scope.PARTICIPANT, sender.participantId());
        final boolean isOperator = isStaff && Role.OPERATOR == role;
        final boolean mayStep = isOperator || isStaff && venue.behaviour().has(Feature.SHARED_LIMITS);
        final boolean mayCarry = isOperator && mayBeCourier(sender);

        return switch (templateId)
        {
            case ShardMapQueryDecoder.TEMPLATE_ID, AwaitCopiesDecoder.TEMPLATE_ID -> true;
            case RequestKeyQueryDecoder.TEMPLATE_ID, ClOrdIdQueryDecoder.TEMPLATE_ID -> !Roles.isOutsideSystem(role);
            case SendFundsDecoder.TEMPLATE_ID, AwaitFundsDecoder.TEMPLATE_ID ->
                Roles.mayTrade(role) || Role.CUSTODIAN == role;
            case ShardStatusQueryDecoder.TEMPLATE_ID -> Permissions.seesAll(role) || Role.GATEWAY == role;
            case FundsQueryDecoder.TEMPLATE_ID, TotalsQueryDecoder.TEMPLATE_ID -> Permissions.seesAll(role);
            case ShardStepDecoder.TEMPLATE_ID -> mayStep;
            case MergePointDecoder.TEMPLATE_ID, EventsReadDecoder.TEMPLATE_ID -> isOperator || Role.GATEWAY == role;
            case ApplyCopiesDecoder.TEMPLATE_ID, ReceiveFundsDecoder.TEMPLATE_ID, ReceiveDebtsDecoder.TEMPLATE_ID,
                ReceiveVolumesDecoder.TEMPLATE_ID -> mayCarry;
            default -> isOperator;
        };
    }

    private boolean mayBeCourier(final Participant sender)
    {
        final StaffLogons staff = venue.participants().staff();
        if (!venue.shards().isSharded())
        {
            return !staff.proposals.isControlOn;
        }
        // An empty cluster knows only the first operator, who must therefore be able to fill it to the end.
        final boolean fills = venue.shards().copies.cursor() < 0 && Limits.FIRST_OPERATOR_ID == sender.participantId();

        return fills || staff.mayBeCourier(sender);
    }
}
