package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Destinations.Destination;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.account.Payers;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Proposals;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.schema.AddDestinationDecoder;
import io.gavel.schema.DestinationChangedEncoder;
import io.gavel.schema.EndReconciliationDecoder;
import io.gavel.schema.FundingTermsSetEncoder;
import io.gavel.schema.ReconciliationEndedEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RemoveDestinationDecoder;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.SetFundingTermsDecoder;
import io.gavel.schema.TwoPersonControlSetEncoder;

import static io.gavel.schema.RejectReason.NONE;

/** The commands on what payments depend on: an asset's terms, traders' destinations, and the end of a restore. */
public final class FundingCommands
{
    private static final int EVERYBODY = 0;

    private final CommandContext context;
    private final Venue venue;
    private final Custody custody;
    private final PaymentChecks checks;
    private final Doubts doubts;

    public FundingCommands(final CommandContext context, final Bookings bookings)
    {
        this.context = context;
        checks = bookings.checks;
        doubts = new Doubts(context.venue);
        venue = context.venue;
        custody = venue.custody();
    }

    /** Emits AdminReport, FundingTermsSet and perhaps TwoPersonControlSet. Open withdrawals keep their fee. */
    public void onSetTerms(final SetFundingTermsDecoder command)
    {
        final FundingTerms terms =
            FundingTerms.of(command.buffer(), command.offset() + SetFundingTermsDecoder.minimumMinorEncodingOffset());
        final Custody.FundedAsset before = custody.asset(terms.assetId());
        final boolean changesPayer = checks.arePaymentsOwned() && 0 == venue.shards().ownId &&
            terms.custodianId() != custody.custodianOf(terms.assetId());
        final boolean retiresPayer = changesPayer && null != before;
        final RejectReason reason = checkTerms(terms, before, retiresPayer);
        final boolean beginsControl = beginsControl(command);
        final boolean lacksPeople = NONE == reason && beginsControl && !context.isCopy() && !hasPeopleForControl();
        if (context.answer(0, lacksPeople ? RejectReason.INVALID_FUNDING_TERMS : reason))
        {
            if (retiresPayer)
            {
                before.payers.retire(venue.lineage().epoch());
            }
            if (null == before)
            {
                venue.shards().untoldAssetIds.add(terms.assetId());
            }
            // First terms may be ones that a restore has lost with their withdrawals. A copy on shard 0 always is.
            custody.set(terms, context.isCopy() || checks.arePaymentsPlaced() ? 0 : venue.lineage().epoch());
            if (changesPayer)
            {
                appoint(custody.asset(terms.assetId()).payers, terms.custodianId());
            }
            final FundingTermsSetEncoder event = context.events.begin(new FundingTermsSetEncoder());
            terms.encode(event.buffer(), event.offset() + FundingTermsSetEncoder.minimumMinorEncodingOffset());
            if (beginsControl)
            {
                venue.participants().staff().proposals.control(true);
                context.events.begin(new TwoPersonControlSetEncoder()).on((short)1);
            }
        }
    }

    // The former terms don't matter, as a shard that is being filled may have got these already.
    private boolean beginsControl(final SetFundingTermsDecoder command)
    {
        return 1 == command.beginsControl() && FundingTerms.NONE != command.custodianId() &&
            !venue.participants().staff().proposals.isControlOn;
    }

    // Without them nobody could confirm anything, not even a new operator.
    private boolean hasPeopleForControl()
    {
        final StaffLogons staff = venue.participants().staff();
        int people = 0;
        boolean hasCourier = false;
        for (final int id : venue.participants().staffIds())
        {
            final Participant each = venue.participants().get(id);
            if (Role.OPERATOR == each.role() && !each.isDisabled() &&
                !venue.killSwitches().isKilledByVenue(Scope.PARTICIPANT, id))
            {
                people += staff.isOnePerson(each) ? 1 : 0;
                hasCourier |= staff.isCourier(each);
            }
        }

        return people >= Proposals.OPERATORS_MIN && (hasCourier || !venue.shards().isSharded());
    }

    private RejectReason checkTerms(
        final FundingTerms terms, final Custody.FundedAsset before, final boolean retiresPayer)
    {
        final Participant custodian = venue.participants().get(terms.custodianId());
        final boolean hasCustodian = FundingTerms.NONE != terms.custodianId();
        if (!venue.assets().exists(terms.assetId()))
        {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (hasCustodian && null == custodian)
        {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        if (hasCustodian && !context.isCopy() && Role.CUSTODIAN != custodian.role())
        {
            return RejectReason.INVALID_ROLE;
        }
        if (!terms.isValid())
        {
            return RejectReason.INVALID_FUNDING_TERMS;
        }
        if (terms.feeMinor() > 0 && FeeSchedule.NO_ACCOUNT == venue.fees().accountId())
        {
            return RejectReason.NO_FEE_ACCOUNT;
        }
        if (retiresPayer && hasCustodian && !before.payers.hasRoomForChange())
        {
            return RejectReason.NOT_RECONCILED;
        }
        final boolean hasRoom = null != before || context.hasRoomFor(Table.REFERENCE_DATA, Table.FUNDING_TERMS_BYTES) ||
            context.reserve.coversExit();
        return hasRoom ? NONE : RejectReason.TOO_MANY;
    }

    private void appoint(final Payers payers, final int custodianId)
    {
        final int epoch = venue.lineage().epoch();
        payers.appoint(checks.ownsFromId());
        if (checks.arePaymentsPlaced() && FundingTerms.NONE != custodianId && payers.isDue(custodianId, epoch))
        {
            payers.resumeWait(epoch, false);
        }
    }

    /** Emits AdminReport and DestinationChanged. A repeat does not begin the waiting time again. */
    public void onAddDestination(final AddDestinationDecoder command)
    {
        final int ownerId = context.participantId();
        final int assetId = command.assetId();
        final Destination known = custody.destinations().find(ownerId, assetId, command.address(), command.tag());
        final RejectReason reason =
            !checks.hasKeyToWithdraw(command.keyId()) ? RejectReason.NO_WITHDRAWAL_RIGHT :
            !venue.assets().exists(assetId) ? RejectReason.UNKNOWN_ASSET :
            null == custody.asset(assetId) ? RejectReason.FUNDING_NOT_OFFERED :
            !Fields.isDestination(command, AddDestinationDecoder.addressEncodingOffset()) ?
                RejectReason.INVALID_REFERENCE :
            null != known ? NONE :
            // Whoever has stolen a key must not sit out the waiting time behind the switch.
            venue.killSwitches().isKilled(Scope.PARTICIPANT, ownerId) ? RejectReason.PARTICIPANT_KILLED :
            venue.holdsPayouts() ? venue.payoutRefusal() :
            custody.destinations().hasRoomFor(ownerId, venue.behaviour()) && hasRoomForDestination(ownerId) ?
                NONE : RejectReason.TOO_MANY;
        if (context.answer(null == known ? venue.timeNs() : known.registeredNs(), reason) && null == known)
        {
            final Destination added = new Destination(assetId, command.address(), command.tag(), venue.timeNs(), false);
            custody.destinations().add(ownerId, added);
            tell(ownerId, added, true);
        }
    }

    private boolean hasRoomForDestination(final int ownerId)
    {
        return context.hasRoomFor(Table.REFERENCE_DATA, Table.DESTINATION_BYTES) ||
            context.reserve.coversExit(custody.destinations().of(ownerId).size());
    }

    /** Emits AdminReport and DestinationChanged. */
    public void onRemoveDestination(final RemoveDestinationDecoder command)
    {
        final int ownerId = command.participantId();
        final Destination known =
            custody.destinations().find(ownerId, command.assetId(), command.address(), command.tag());
        final RejectReason reason =
            context.isOfTrader() && ownerId != context.participantId() ? RejectReason.NOT_PERMITTED :
            null == known ? RejectReason.UNKNOWN_DESTINATION : NONE;
        if (context.answer(0, reason))
        {
            custody.destinations().remove(ownerId, known);
            tell(ownerId, known, false);
        }
    }

    private void tell(final int ownerId, final Destination destination, final boolean isRegistered)
    {
        context.events.begin(new DestinationChangedEncoder()).participantId(ownerId).assetId(destination.assetId())
            .address(destination.address()).tag(destination.tag()).registered((short)(isRegistered ? 1 : 0));
    }

    /**
     * Emits AdminReport, and ReconciliationEnded once staff and the custodians have all reconciled. The epoch keeps it
     * from ending the wait of a later restore.
     */
    public void onEndReconciliation(final EndReconciliationDecoder command)
    {
        final int assetId = command.assetId();
        final int epoch = venue.lineage().epoch();
        final Custody.FundedAsset asset = custody.asset(assetId);
        final int payerId = checks.isOfCustodian() ? context.participantId() : Fields.given(command.custodianId());
        final boolean isPayer = null != asset && asset.payers.contains(payerId);
        final RejectReason permitted = isPayer ? checks.checkAsset(assetId) : checks.checkCustodian(assetId);
        final RejectReason reason =
            NONE != permitted ? permitted :
            checks.isOfCustodian() && 0 != Fields.given(command.custodianId()) ? RejectReason.NOT_PERMITTED :
            !isPayer && EVERYBODY != payerId ? RejectReason.UNKNOWN_PARTICIPANT :
            payerId <= EVERYBODY && doubts.hasUnplaced(assetId) ? RejectReason.NOT_RECONCILED :
            command.epoch() == epoch ? NONE : RejectReason.NOT_RECONCILED;
        if (!context.answer(0, reason))
        {
            return;
        }
        final boolean wasWaiting = checks.isUnreconciled(assetId);
        if (!checks.arePaymentsOwned())
        {
            asset.reconciledEpoch = epoch;
        }
        else if (isPayer)
        {
            asset.payers.onReconciled(payerId, epoch, checks.arePaymentsPlaced() && !checks.isOfCustodian());
        }
        else
        {
            asset.payers.endWait(epoch);
        }
        if (wasWaiting && !checks.isUnreconciled(assetId))
        {
            custody.payments().confirmPlaces(assetId);
            context.events.begin(new ReconciliationEndedEncoder()).assetId(assetId);
        }
    }
}
