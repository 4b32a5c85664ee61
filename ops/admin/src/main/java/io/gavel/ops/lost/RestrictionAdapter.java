package io.gavel.ops.lost;

import io.gavel.ops.lost.Restriction.Kind;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.AccountStatusChangedDecoder;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.ApiKeyRevokedDecoder;
import io.gavel.schema.CollarSetDecoder;
import io.gavel.schema.CommandReportDecoder;
import io.gavel.schema.DefineFixSessionDecoder;
import io.gavel.schema.DelistInstrumentDecoder;
import io.gavel.schema.DestinationChangedDecoder;
import io.gavel.schema.EndRestoreReviewDecoder;
import io.gavel.schema.FixSessionChangedDecoder;
import io.gavel.schema.FundingTermsSetDecoder;
import io.gavel.schema.HaltDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.KillSwitchSetDecoder;
import io.gavel.schema.LimitSetDecoder;
import io.gavel.schema.LogonSetDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.ParticipantDisabledDecoder;
import io.gavel.schema.ParticipantEnabledDecoder;
import io.gavel.schema.PasswordSetDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RemoveFixSessionDecoder;
import io.gavel.schema.ResumeTradingDecoder;
import io.gavel.schema.Role;
import io.gavel.schema.RoleSetDecoder;
import io.gavel.schema.SetCollarDecoder;
import io.gavel.schema.SetFactorDecoder;
import io.gavel.schema.SetLimitDecoder;
import io.gavel.schema.StaffDemandSetDecoder;
import io.gavel.schema.TradingPhase;
import io.gavel.schema.TradingPhaseChangedDecoder;
import io.gavel.schema.TwoPersonControlSetDecoder;
import io.gavel.schema.WorthLimitSetDecoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the {@link Restriction}s in one cluster's events. For one thread. */
public final class RestrictionAdapter implements EventStream.EventConsumer
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<Restriction> found = new ArrayList<>();
    // The command whose effects may still follow; else null.
    private Command command;
    private int phaseChanges;

    private record Command(long venueId, long eventId, long timeNs, int templateId)
    {
    }

    /** What it has found since the last call, oldest first. Call it between batches of events. */
    public List<Restriction> take()
    {
        final List<Restriction> taken = List.copyOf(found);
        found.clear();
        command = null;
        return taken;
    }

    @Override
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        if (templateId == AdminReportDecoder.TEMPLATE_ID)
        {
            onReport(new AdminReportDecoder().wrapAndApplyHeader(buffer, offset, header));
        }
        else if (templateId == CommandReportDecoder.TEMPLATE_ID)
        {
            command = null;
        }
        else if (command != null && command.timeNs == EventStream.timeNs(buffer, offset))
        {
            onEffect(templateId, buffer, offset);
        }
    }

    // A venue without an id has no epochs, by which a loss could be told.
    private void onReport(final AdminReportDecoder report)
    {
        final boolean counts = report.rejectReasonRaw() == RejectReason.NONE.value() && report.venueId() > 0;
        phaseChanges = 0;
        command = !counts ? null : new Command(report.venueId(), Epochs.id(report.epoch(), report.eventSeq()),
            report.timeNs(), report.commandTemplateId());
        if (counts && command.templateId == HaltDecoder.TEMPLATE_ID)
        {
            add(Kind.UNNAMED_HALT, command.eventId, true);
        }
        else if (counts && command.templateId == EndRestoreReviewDecoder.TEMPLATE_ID)
        {
            add(Kind.REVIEW, "", false);
        }
    }

    private void onEffect(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case TradingPhaseChangedDecoder.TEMPLATE_ID ->
                onPhase(new TradingPhaseChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case KillSwitchSetDecoder.TEMPLATE_ID ->
                onSwitch(new KillSwitchSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LogonSetDecoder.TEMPLATE_ID ->
                onLogon(new LogonSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ApiKeyRevokedDecoder.TEMPLATE_ID -> add(Kind.REVOKED_KEY,
                new ApiKeyRevokedDecoder().wrapAndApplyHeader(buffer, offset, header).keyId(), true);
            case FixSessionChangedDecoder.TEMPLATE_ID ->
                onFixSession(new FixSessionChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case PasswordSetDecoder.TEMPLATE_ID -> add(Kind.PASSWORD,
                new PasswordSetDecoder().wrapAndApplyHeader(buffer, offset, header).participantId(), true);
            case ParticipantDisabledDecoder.TEMPLATE_ID -> add(Kind.DISABLED,
                new ParticipantDisabledDecoder().wrapAndApplyHeader(buffer, offset, header).participantId(), true);
            case ParticipantEnabledDecoder.TEMPLATE_ID -> add(Kind.DISABLED,
                new ParticipantEnabledDecoder().wrapAndApplyHeader(buffer, offset, header).participantId(), false);
            case RoleSetDecoder.TEMPLATE_ID -> onRole(new RoleSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case StaffDemandSetDecoder.TEMPLATE_ID -> add(Kind.STAFF_DEMAND, "",
                new StaffDemandSetDecoder().wrapAndApplyHeader(buffer, offset, header).demanded() != 0);
            case TwoPersonControlSetDecoder.TEMPLATE_ID -> add(Kind.TWO_PERSON_CONTROL, "",
                new TwoPersonControlSetDecoder().wrapAndApplyHeader(buffer, offset, header).on() != 0);
            case AccountStatusChangedDecoder.TEMPLATE_ID ->
                onAccount(new AccountStatusChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case DestinationChangedDecoder.TEMPLATE_ID ->
                onDestination(new DestinationChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case InstrumentDelistedDecoder.TEMPLATE_ID ->
                onDelisted(new InstrumentDelistedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LimitSetDecoder.TEMPLATE_ID ->
                onLimit(new LimitSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case WorthLimitSetDecoder.TEMPLATE_ID ->
                onWorthLimit(new WorthLimitSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CollarSetDecoder.TEMPLATE_ID ->
                onCollar(new CollarSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case FundingTermsSetDecoder.TEMPLATE_ID ->
                onTerms(new FundingTermsSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            default ->
            {
                // It restricts nobody.
            }
        }
    }

    // To adopt a session ends no password.
    private void onFixSession(final FixSessionChangedDecoder event)
    {
        if (command.templateId == DefineFixSessionDecoder.TEMPLATE_ID ||
            command.templateId == RemoveFixSessionDecoder.TEMPLATE_ID)
        {
            add(Kind.FIX_SESSION, event.compId(), true);
        }
    }

    // A delisting can't be undone, so it is left to staff to repeat more than the end of trading.
    private void onDelisted(final InstrumentDelistedDecoder event)
    {
        if (command.templateId == DelistInstrumentDecoder.TEMPLATE_ID)
        {
            add(Kind.HALT, event.instrumentId(), true);
        }
    }

    // A split or a new lot size also gives these events, but only counts the same limit anew.
    private void onLimit(final LimitSetDecoder event)
    {
        if (command.templateId == SetLimitDecoder.TEMPLATE_ID)
        {
            add(Kind.LIMIT, words(event.scope(), event.ownerId(), event.limitType(), event.instrumentId(),
                Math.max(0, event.assetId()), event.value(), event.burst()), event.value() >= 0);
        }
    }

    private void onWorthLimit(final WorthLimitSetDecoder event)
    {
        add(Kind.WORTH_LIMIT, words(event.scope(), event.ownerId(), event.worthType(), event.assetId(),
            event.valueMinor()), event.valueMinor() >= 0);
    }

    private void onCollar(final CollarSetDecoder event)
    {
        if (command.templateId == SetCollarDecoder.TEMPLATE_ID)
        {
            add(Kind.BANDS, words(event.instrumentId(), event.staticBandBps(), event.dynamicBandBps(), event.pauseNs(),
                event.referencePriceTicks()), event.staticBandBps() > 0 || event.dynamicBandBps() > 0);
        }
    }

    private void onTerms(final FundingTermsSetDecoder event)
    {
        add(Kind.FUNDING_TERMS, words(event.assetId(), event.custodianId(), event.dayLimitMinor(),
            event.approvalAboveMinor(), event.custodianDayLimitMinor(), event.destinationWaitNs()), true);
    }

    private static String words(final Object... values)
    {
        return Stream.of(values).map(String::valueOf).collect(Collectors.joining(" "));
    }

    // No event says what a halt has named. One that stops a second instrument is the market's.
    private void onPhase(final TradingPhaseChangedDecoder event)
    {
        final boolean isHalted = event.phase() == TradingPhase.HALTED;
        if (command.templateId == HaltDecoder.TEMPLATE_ID && isHalted)
        {
            if (++phaseChanges == 1)
            {
                found.removeLast();
                add(Kind.HALT, event.instrumentId(), true);
            }
            else if (phaseChanges == 2)
            {
                found.removeLast();
                add(Kind.MARKET_HALT, "", true);
            }
        }
        else if (command.templateId == ResumeTradingDecoder.TEMPLATE_ID && !isHalted && ++phaseChanges == 1)
        {
            add(Kind.HALT, event.instrumentId(), false);
            add(Kind.MARKET_HALT, "", false);
        }
    }

    private void onSwitch(final KillSwitchSetDecoder event)
    {
        switch (event.scope())
        {
            case ACCOUNT -> add(Kind.ACCOUNT_KILL, event.ownerId(), event.engaged() != 0);
            case PARTICIPANT -> add(Kind.PARTICIPANT_KILL, event.ownerId(), event.engaged() != 0);
            default -> add(Kind.MARKET_KILL, "", event.engaged() != 0);
        }
    }

    // A later enrolment does not end a reset: the restored venue has the factors from before both.
    private void onLogon(final LogonSetDecoder event)
    {
        if (command.templateId == SetFactorDecoder.TEMPLATE_ID && event.hasFactor() == 0)
        {
            add(Kind.FACTOR_RESET, event.participantId(), true);
        }
    }

    // No event has the former role, so every role but the highest may have taken rights away.
    private void onRole(final RoleSetDecoder event)
    {
        final Role role = event.exactRole() == Role.NULL_VAL ? event.role() : event.exactRole();
        add(Kind.ROLE, event.participantId() + " " + role + " " + event.ofParticipantId(), role != Role.OPERATOR);
    }

    // Only a verified account trades and withdraws again, so no other status ends a suspension.
    private void onAccount(final AccountStatusChangedDecoder event)
    {
        final boolean isStopped = event.status() == AccountStatus.SUSPENDED || event.status() == AccountStatus.CLOSED;
        if (isStopped || event.status() == AccountStatus.VERIFIED)
        {
            add(Kind.SUSPENDED, event.accountId(), isStopped);
        }
    }

    private void onDestination(final DestinationChangedDecoder event)
    {
        final String target = event.participantId() + " " + event.assetId() + " " + event.address() + " " + event.tag();
        add(Kind.REMOVED_DESTINATION, target.strip(), event.registered() == 0);
    }

    private void add(final Kind kind, final Object target, final boolean isImposed)
    {
        found.add(
            new Restriction(command.venueId, command.eventId, command.timeNs, kind, target.toString(), isImposed));
    }
}
