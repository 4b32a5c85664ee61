package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Assets;
import io.gavel.engine.account.CorporateAction;
import io.gavel.engine.account.CorporateAction.Terms;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payment;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.funding.OwedShares;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.shard.Namesakes;
import io.gavel.engine.table.SaltedHash;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.ChangeSymbolDecoder;
import io.gavel.schema.CorporateActionBeganEncoder;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.PayDividendDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SplitAssetDecoder;
import io.gavel.venue.Feature;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteOrder;
import java.util.List;

import static io.gavel.schema.RejectReason.ACCOUNT_CLOSED;
import static io.gavel.schema.RejectReason.ACTION_UNDER_WAY;
import static io.gavel.schema.RejectReason.ASSET_IS_QUOTE;
import static io.gavel.schema.RejectReason.BALANCE_OVERFLOW;
import static io.gavel.schema.RejectReason.INVALID_AMOUNT;
import static io.gavel.schema.RejectReason.INVALID_PRICE;
import static io.gavel.schema.RejectReason.INVALID_RATIO;
import static io.gavel.schema.RejectReason.INVALID_SYMBOL;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.NO_REFERENCE_PRICE;
import static io.gavel.schema.RejectReason.TOO_MANY;
import static io.gavel.schema.RejectReason.UNKNOWN_ACCOUNT;
import static io.gavel.schema.RejectReason.UNKNOWN_ASSET;

/**
 * Decides on splits, dividends and changes of symbol. No check looks at each holder, as that would hold trading up.
 * Cash and rows are set aside for the worst case instead, so that no later slice can fail.
 */
final class ActionCommands
{
    private static final int SHARES_MAX = 1_000_000;

    private final CommandContext context;
    private final Venue venue;
    private final Assets assets;
    private final Ledger ledger;
    private final CorporateAction action;
    private final LedgerCommands requests;
    private final CapacityCommands capacity;
    private final ActionSlices slices;
    private final OwedShares owedShares;
    private final Adjustments adjustments;
    private final Renames renames;

    ActionCommands(final CommandContext context, final LedgerCommands requests, final CapacityCommands capacity,
        final ActionSlices slices, final OwedShares owedShares)
    {
        this.owedShares = owedShares;
        this.context = context;
        this.requests = requests;
        this.capacity = capacity;
        this.slices = slices;
        venue = context.venue;
        assets = venue.assets();
        ledger = venue.accounts().balances();
        action = venue.corporateAction();
        adjustments = new Adjustments(venue, context.events);
        renames = new Renames(venue, context.events);
    }

    /** Emits AdminReport, CorporateActionBegan, the halts and cancels, the adjustments, and the first slice. */
    void onSplit(final SplitAssetDecoder command)
    {
        final int assetId = command.assetId();
        final int newShares = command.newShares();
        final int oldShares = command.oldShares();
        final BigDecimal price = BigDecimal.valueOf(command.cashAmount(), command.cashDecimals());
        if (requests.isAnswered(command.requestKey(), SplitAssetDecoder.TEMPLATE_ID, command.payerAccountId(),
            digest(price, command.cashAssetId()), assetId, Ledger.key(newShares, oldShares)))
        {
            return;
        }
        final RejectReason asset = checkOwnAsset(assetId, command.requestKey());
        if (NONE != asset || !isRatio(newShares, oldShares))
        {
            context.answer(0, NONE != asset ? asset : INVALID_RATIO);
            return;
        }
        final Terms stated = new Terms(CorporateActionType.SPLIT, assetId, newShares, oldShares, price,
            cashAssetId(assetId, command.cashAssetId()), (int)command.payerAccountId());
        final Terms terms = 0 != price.signum() || !stated.paysCash() ? stated : new Terms(stated.type(), assetId,
            newShares, oldShares, adjustments.referencePrice(stated), stated.cashAssetId(), stated.payerAccountId());
        decide(terms,
            hasUnsettledPayments(terms) ? ACTION_UNDER_WAY :
            terms.quantity(ledger.total(assetId), RoundingMode.DOWN) > Ledger.TOTAL_MAX ? BALANCE_OVERFLOW :
            !adjustments.fit(terms) ? INVALID_PRICE : checkCash(terms, command.payerAccountId()));
    }

    // Their amounts count in the old shares, also in the custodian's books.
    private boolean hasUnsettledPayments(final Terms split)
    {
        final int assetId = split.assetId();
        final boolean waitsForDebts =
            !venue.behaviour().has(Feature.TRADER_DEBTS) && venue.accounts().funds().debtMinorIn(assetId) > 0;

        return null != venue.custody().asset(assetId) &&
            (venue.custody().payments().hasOpen(assetId, (each) -> blocks(each, split)) || waitsForDebts);
    }

    // One that came without a version after a restore may be from after this split. Its hold must stay covered.
    private boolean blocks(final Payment open, final Terms split)
    {
        final int row = ledger.find(open.instruction().accountId(), split.assetId());

        return open.instruction().assetId() == split.assetId() && (!open.place().isProvisional() ||
            open.holdsFunds() && split.quantity(ledger.balance(row), RoundingMode.DOWN) < ledger.held(row));
    }

    // The action would miss the payments that a restore has lost. Only shard 0 has payments.
    private boolean awaitsCustodian(final int assetId)
    {
        final boolean decidesHere = !context.isCopy() && 0 == venue.shards().ownId;
        return decidesHere && venue.behaviour().has(Feature.OWNED_PAYMENTS) && null != venue.custody().asset(assetId) &&
            venue.custody().asset(assetId).payers.holdsActionsBack(venue.lineage().epoch());
    }

    private static boolean isRatio(final int newShares, final int oldShares)
    {
        return newShares != oldShares && Math.min(newShares, oldShares) > 0 &&
            Math.max(newShares, oldShares) <= SHARES_MAX;
    }

    /** Emits what a split does. */
    void onDividend(final PayDividendDecoder command)
    {
        final int assetId = command.assetId();
        final BigDecimal amount = BigDecimal.valueOf(command.cashAmount(), command.cashDecimals());
        if (requests.isAnswered(command.requestKey(), PayDividendDecoder.TEMPLATE_ID, command.payerAccountId(),
            digest(amount, command.cashAssetId()), assetId, 0))
        {
            return;
        }
        final RejectReason asset = checkOwnAsset(assetId, command.requestKey());
        final Terms terms = new Terms(CorporateActionType.CASH_DIVIDEND, assetId, 1, 1, amount,
            cashAssetId(assetId, command.cashAssetId()), (int)command.payerAccountId());
        decide(terms,
            NONE != asset ? asset : 0 == amount.signum() ? INVALID_AMOUNT : checkCash(terms, command.payerAccountId()));
    }

    /** Emits AdminReport, CorporateActionBegan, the halts and cancels, AssetRenamed and InstrumentRenamed. */
    void onChangeSymbol(final ChangeSymbolDecoder command)
    {
        final int assetId = command.assetId();
        final int symbolAt = command.offset() + ChangeSymbolDecoder.symbolEncodingOffset();
        if (requests.isAnswered(command.requestKey(), ChangeSymbolDecoder.TEMPLATE_ID,
            command.buffer().getLong(symbolAt, ByteOrder.LITTLE_ENDIAN),
            command.buffer().getLong(symbolAt + Long.BYTES, ByteOrder.LITTLE_ENDIAN), assetId, 0))
        {
            return;
        }
        final RejectReason asset = checkAsset(assetId, command.requestKey());
        final RejectReason reason =
            NONE != asset ? asset :
            !SymbolTable.isSymbol(command.buffer(), symbolAt, venue.behaviour()) ? INVALID_SYMBOL :
            renames.check(assetId, command.symbol());
        if (context.answer(nextId(), NONE == reason ? Namesakes.check(context, command.symbol(), assetId) : reason))
        {
            begin(new Terms(CorporateActionType.SYMBOL_CHANGE, assetId, 1, 1, BigDecimal.ZERO, 0, 0), command.symbol());
            slices.haltInstruments();
            renames.apply(assetId, command.symbol());
            slices.step();
        }
    }

    private static long digest(final BigDecimal cash, final int cashAssetId)
    {
        return SaltedHash.mix(cash.unscaledValue().longValueExact(), Ledger.key(cash.scale(), cashAssetId));
    }

    private RejectReason checkAsset(final int assetId, final long requestKey)
    {
        boolean isQuote = false;
        for (final int id : venue.instruments().ids().all())
        {
            final Instrument instrument = venue.instruments().get(id);
            // What was ever paid in may lie on any shard.
            isQuote |= assetId == instrument.quoteAssetId() &&
                (!instrument.trading().isDelisted || venue.shards().isSharded());
        }
        return !assets.exists(assetId) ? UNKNOWN_ASSET :
            requestKey < 0 ? INVALID_AMOUNT :
            isQuote ? ASSET_IS_QUOTE :
            action.isUnderWay || venue.shards().isMoving(assetId) ? ACTION_UNDER_WAY :
            awaitsCustodian(assetId) ? RejectReason.NOT_RECONCILED :
            isLogged() && !hasRoomInLog() ? TOO_MANY : NONE;
    }

    private RejectReason checkOwnAsset(final int assetId, final long requestKey)
    {
        final RejectReason reason = checkAsset(assetId, requestKey);

        // It may have left before it was traded, or for a dividend. The action would miss those holders.
        return NONE != reason ? reason :
            isTrial(assetId) ? (venue.shards().isReady() ? NONE : RejectReason.SHARD_NOT_READY) :
            venue.shards().isFundedAway(assetId) ? RejectReason.WRONG_SHARD :
            venue.hasLeftHome(assetId) ?
            RejectReason.WRONG_SHARD : venue.shards().checkHome(assetId);
    }

    // Such an action gets WRONG_SHARD only after all other checks, as its sender will then move the asset to shard 0.
    private boolean isTrial(final int assetId)
    {
        return venue.behaviour().has(Feature.GATHERED_ACTIONS) && venue.shards().isFundedAway(assetId);
    }

    private boolean isLogged()
    {
        return venue.behaviour().has(Feature.ACTION_LOG);
    }

    private boolean hasRoomInLog()
    {
        return !assets.actionLog().isFull() &&
            context.hasRoomFor(Table.REFERENCE_DATA, Table.ACTION_BYTES + Table.OLD_SYMBOL_BYTES);
    }

    // The stated one, else what the asset's oldest listed instrument is paid in, else 0.
    private int cashAssetId(final int assetId, final int statedId)
    {
        final List<Instrument> listed =
            isTrial(assetId) ? venue.instruments().listedAnywhere(assetId) : venue.instruments().listedOfBase(assetId);
        return 0 != statedId || listed.isEmpty() ? statedId : listed.get(0).quoteAssetId();
    }

    // What a split without fractions is given has to be right too.
    private RejectReason checkCash(final Terms terms, final long payerId)
    {
        final boolean pays = terms.paysCash();
        final boolean isCash = assets.exists(terms.cashAssetId()) && terms.cashAssetId() != terms.assetId();
        if (!isCash && (pays || 0 != terms.cashAssetId()))
        {
            return UNKNOWN_ASSET;
        }
        if (!isAmount(terms.cash()))
        {
            return INVALID_AMOUNT;
        }
        if (!venue.accounts().exists(payerId) && (pays || 0 != payerId))
        {
            return UNKNOWN_ACCOUNT;
        }
        if (!pays)
        {
            return NONE;
        }
        if (AccountStatus.CLOSED == venue.accounts().status((int)payerId))
        {
            return ACCOUNT_CLOSED;
        }
        if (context.isHeldBackByDebt((int)payerId))
        {
            return context.heldBack();
        }
        return 0 == terms.cash().signum() ? NO_REFERENCE_PRICE : checkPayersCashAndRows(terms);
    }

    private static boolean isAmount(final BigDecimal cash)
    {
        return cash.signum() >= 0 && cash.scale() <= Assets.DECIMALS_MAX &&
            cash.unscaledValue().bitLength() < Long.SIZE;
    }

    private RejectReason checkPayersCashAndRows(final Terms terms)
    {
        final long availableMinor = ledger.available(ledger.find(terms.payerAccountId(), terms.cashAssetId()));
        final int rows = newRowsMax(terms);
        return cashMaxMinor(terms).compareTo(BigDecimal.valueOf(availableMinor)) > 0 ?
            context.lacks(terms.payerAccountId(), terms.cashAssetId(),
                cashMaxMinor(terms).min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue() - availableMinor) :
            ledger.hasRoomFor(rows) && capacity.hasRoomForBalances(rows) ? NONE : TOO_MANY;
    }

    // The dividend of all but the payer's own holding, or the largest fraction for each account that has a row.
    private BigDecimal cashMaxMinor(final Terms terms)
    {
        final int assetId = terms.assetId();
        return terms.isSplit() ?
            terms.worthMinor(terms.oldShares() - 1, assets).multiply(BigDecimal.valueOf(ledger.rowCountIn(assetId))) :
            terms.cashMinor(
                ledger.total(assetId) - ledger.balance(ledger.find(terms.payerAccountId(), assetId)), assets);
    }

    private int newRowsMax(final Terms terms)
    {
        return Math.min(
            ledger.rowCountIn(terms.assetId()), venue.accounts().count() - ledger.rowCountIn(terms.cashAssetId()));
    }

    private void decide(final Terms terms, final RejectReason reason)
    {
        final long actionId = nextId();
        if (!context.answer(actionId, NONE != reason ? reason :
            isTrial(terms.assetId()) ? RejectReason.WRONG_SHARD : owedShares.check(terms, newRowsMax(terms))))
        {
            return;
        }
        begin(terms, "");
        if (terms.isSplit() && null != venue.custody().asset(terms.assetId()))
        {
            venue.custody().asset(terms.assetId()).splitChangeId = venue.lineage().events().id(venue.eventSeq());
        }
        owedShares.onBegin(terms);
        if (terms.paysCash())
        {
            slices.setAside(cashMaxMinor(terms).longValueExact(), newRowsMax(terms));
        }
        // Only now, as this may place an exit of the payer's, which must not get that cash.
        slices.haltInstruments();
        adjustments.apply(terms);
        slices.step();
    }

    private long nextId()
    {
        return venue.lineage().actionIdAfter(Math.max(action.actionId, assets.actionLog().newestMoved()));
    }

    private void begin(final Terms terms, final String newSymbol)
    {
        action.begin(nextId(), terms);
        requests.remember(action.actionId);
        context.events.begin(new CorporateActionBeganEncoder()).actionId(action.actionId).actionType(terms.type())
            .assetId(terms.assetId()).newShares(terms.newShares()).oldShares(terms.oldShares())
            .cashAmount(terms.cash().unscaledValue().longValueExact()).cashDecimals((short)terms.cash().scale())
            .cashAssetId(terms.cashAssetId()).symbol(assets.symbols().symbol(terms.assetId())).newSymbol(newSymbol);
        if (isLogged())
        {
            assets.actionLog().begin(action, newSymbol, venue.eventSeq(), venue.timeNs());
        }
        if (venue.behaviour().has(Feature.PLACED_PAYMENTS) && 0 == venue.shards().ownId)
        {
            noteForPayments(terms);
        }
    }

    private void noteForPayments(final Terms terms)
    {
        final int epoch = venue.lineage().epoch();
        final Custody.FundedAsset funded = venue.custody().asset(terms.assetId());
        assets.actionLog().noteForPayments(terms.payerAccountId(), context.isCopy());
        if (null != funded && funded.reconciledEpoch != epoch)
        {
            funded.payers.onAction(CorporateActionType.SYMBOL_CHANGE == terms.type(), context.isCopy(), epoch);
            funded.payers.resumeWait(epoch, true);
        }
    }
}
