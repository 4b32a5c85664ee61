package io.gavel.engine.admin;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.account.CorporateAction;
import io.gavel.engine.account.CorporateAction.Terms;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.funding.OwedShares;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.market.Phases;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.Trading;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.CancelReason;
import io.gavel.schema.CorporateActionEndedEncoder;
import io.gavel.schema.CorporateActionPaidEncoder;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.EntitlementEncoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.PhaseReason;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Feature;

import java.math.RoundingMode;

/**
 * Carries a corporate action out. It halts the asset's instruments, waits until their orders are cancelled, visits the
 * accounts by ascending id, and lets trading go on. Other instruments trade between the slices.
 */
final class ActionSlices
{
    private static final int HOLDERS_PER_SLICE = 1_000;
    private static final int ACCOUNTS_PER_SLICE = 16_384;

    private final Venue venue;
    private final EngineOutput output;
    private final EventEncoder events;
    private final Trading trading;
    private final Phases phases;
    private final OwedShares owedShares;
    private final Ledger ledger;
    private final CorporateAction action;
    private final EntitlementEncoder entitlement = new EntitlementEncoder();

    ActionSlices(final CommandContext context, final EngineOutput output, final Trading trading, final Phases phases,
        final OwedShares owedShares)
    {
        this.owedShares = owedShares;
        this.output = output;
        this.trading = trading;
        this.phases = phases;
        venue = context.venue;
        events = context.events;
        ledger = venue.accounts().balances();
        action = venue.corporateAction();
    }

    /** Emits TradingPhaseChanged for each listed instrument of the asset, and the first cancels of its orders. */
    void haltInstruments()
    {
        for (final Instrument instrument : venue.instruments().listedOfBase(action.terms.assetId()))
        {
            phases.enter(instrument, TradingPhase.HALTED, PhaseReason.OPERATOR, 0);
            trading.massCancels().beginOrRemember(ListingCommands.hasOrders(instrument), new MassCancel()
                .instrument(instrument.instrumentId()).because(ExecType.CANCELED, CancelReason.CORPORATE_ACTION));
        }
        // An entry may have expired on the way. Its exit has the old prices, and must meet the action.
        trading.exits.placeDue();
    }

    /** Holds the payer's cash and keeps rows of the ledger free, until the action ends. */
    void setAside(final long cashMinor, final int rows)
    {
        if (cashMinor != action.heldMinor)
        {
            ledger.hold(action.payerRow(ledger), cashMinor - action.heldMinor);
        }
        action.heldMinor = cashMinor;
        action.reservedRows = rows;
        ledger.keepFree(rows);
    }

    /** One slice. Emits Entitlement for its holders; after the last, the action's sum, its end and the phases. */
    void step()
    {
        final boolean hasOrders = hasOrders();
        final boolean isForHolders = CorporateActionType.SYMBOL_CHANGE != action.terms.type();
        if (!hasOrders && isForHolders)
        {
            visitAccounts();
        }
        if (hasOrders || isForHolders && visitedAccounts() < venue.accounts().count())
        {
            venue.timers().want(Timers.CORPORATE_ACTION, venue.timeNs() + Timers.SLICE_PAUSE_NS, output);
        }
        else
        {
            end();
        }
    }

    // Delisted instruments count too: their orders may still wait for their cancel, and hold the asset.
    private boolean hasOrders()
    {
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            final Instrument instrument = venue.instruments().at(index);
            if (instrument.isFrozenBy(action) && ListingCommands.hasOrders(instrument))
            {
                return true;
            }
        }
        return false;
    }

    private int visitedAccounts()
    {
        return venue.accounts().ids().countUpTo(action.lastAccountId);
    }

    private void visitAccounts()
    {
        int index = visitedAccounts();
        final int end = Math.min(venue.accounts().count(), index + ACCOUNTS_PER_SLICE);
        int left = HOLDERS_PER_SLICE;
        ledger.keepFree(0);
        while (index < end && left > 0)
        {
            action.lastAccountId = venue.accounts().ids().id(++index);
            final int row = ledger.find(action.lastAccountId, action.terms.assetId());
            if (0 != ledger.balance(row))
            {
                entitle(action.lastAccountId, row);
                left--;
            }
        }
        ledger.keepFree(action.reservedRows);
    }

    // The payer gets no cash from itself.
    private void entitle(final int accountId, final int row)
    {
        final Terms terms = action.terms;
        final long balanceMinor = ledger.balance(row);
        final long deltaMinor = terms.quantity(balanceMinor, RoundingMode.DOWN) - balanceMinor;
        final long cashMinor = accountId == terms.payerAccountId() ? 0 :
            terms.cashMinor(balanceMinor, venue.assets()).longValueExact();
        if (0 == deltaMinor && 0 == cashMinor)
        {
            return;
        }
        ledger.adjust(row, deltaMinor);
        final int payerRow = 0 == cashMinor ? Ledger.NIL : action.payerRow(ledger);
        final int cashRow = 0 == cashMinor ? Ledger.NIL : ledger.obtain(accountId, terms.cashAssetId());
        if (0 != cashMinor)
        {
            ledger.debit(payerRow, cashMinor, cashMinor);
            ledger.credit(cashRow, cashMinor);
        }
        action.heldMinor -= cashMinor;
        action.paidMinor += cashMinor;
        action.holders++;
        events.begin(entitlement).accountId(accountId).heldMinor(balanceMinor).deltaMinor(deltaMinor)
            .cashMinor(cashMinor).payerAccountId(0 == cashMinor ? 0 : terms.payerAccountId()).assetId(terms.assetId())
            .cashAssetId(terms.cashAssetId()).newShares(terms.newShares()).oldShares(terms.oldShares())
            .actionType(terms.type()).actionId(action.actionId).cashBalanceMinor(ledger.balance(cashRow))
            .payerBalanceMinor(ledger.balance(payerRow));
    }

    private void end()
    {
        setAside(0, 0);
        action.isUnderWay = false;
        if (0 != action.paidMinor)
        {
            events.begin(new CorporateActionPaidEncoder()).actionId(action.actionId).actionType(action.terms.type())
                .payerAccountId(action.terms.payerAccountId()).cashAssetId(action.terms.cashAssetId())
                .paidMinor(action.paidMinor).balanceMinor(ledger.balance(action.payerRow(ledger)));
        }
        events.begin(new CorporateActionEndedEncoder()).actionId(action.actionId).assetId(action.terms.assetId());
        if (venue.behaviour().has(Feature.ACTION_LOG))
        {
            venue.assets().actionLog().end(venue.eventSeq());
        }
        owedShares.onEnd(action.terms.assetId());
        for (final Instrument instrument : venue.instruments().listedOfBase(action.terms.assetId()))
        {
            phases.resume(instrument, 0);
        }
    }
}
