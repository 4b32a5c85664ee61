package io.gavel.client;

import io.gavel.client.query.FundingQueries;
import io.gavel.client.query.Queries;
import io.gavel.schema.AddDestinationEncoder;
import io.gavel.schema.CancelWithdrawalEncoder;
import io.gavel.schema.DecideWithdrawalEncoder;
import io.gavel.schema.EndReconciliationEncoder;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.PaymentView;
import io.gavel.schema.PlacePaymentEncoder;
import io.gavel.schema.RemoveDestinationEncoder;
import io.gavel.schema.ReportDepositEncoder;
import io.gavel.schema.ReportWithdrawalEncoder;
import io.gavel.schema.RequestWithdrawalEncoder;
import io.gavel.schema.RestateWithdrawalEncoder;
import io.gavel.schema.SetFundingTermsEncoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Feature;
import io.gavel.venue.Why;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.client.transport.Message.flag;
import static io.gavel.client.transport.Message.message;

/**
 * Deposits and withdrawals through a custodian. Each call says whose it is: a trader's, the custodian's, or that of
 * staff. An operator may stand in for the custodian. Calls fail as those of {@link GavelOperator} do.
 * The resultId of a command on a payment is its paymentId.
 */
public final class FundingDesk
{
    private static final Duration WAIT_MAX = Duration.ofDays(365);
    private static final int STAFF = -1;

    private final GavelClient client;
    private final ClientCore core;
    private final String why;
    private final String trader;
    private final int custodianId;
    private final int assetVersion;

    /** An asset under its symbol of today, and the desk whose asset version counts under that symbol. */
    public record Resolved(Asset asset, FundingDesk desk)
    {
    }

    FundingDesk(final GavelClient client, final ClientCore core, final String why, final String trader)
    {
        this(client, core, why, trader, 0, 0);
    }

    private FundingDesk(final GavelClient client, final ClientCore core, final String why, final String trader,
        final int custodianId, final int assetVersion)
    {
        this.custodianId = custodianId;
        this.assetVersion = assetVersion;
        this.trader = trader;
        this.client = client;
        this.core = core;
        this.why = why;
    }

    /** The same calls with a reason, which the venue keeps in its events: one line of 1 to 64 bytes. */
    public FundingDesk because(final String newWhy)
    {
        return new FundingDesk(client, core, Why.check(newWhy), trader, custodianId, assetVersion);
    }

    /**
     * The same calls, where {@link #reportDeposit} and {@link #restate} are rejected with {@code ACCOUNT_NOT_OWNED}
     * unless the account is this trader's. That catches a wrong account id.
     *
     * @param name null for anybody.
     */
    public FundingDesk ofTrader(final String name)
    {
        return new FundingDesk(
            client, core, why, name == null ? "" : AdminChecks.name("trader", name), custodianId, assetVersion);
    }

    /**
     * An operator's calls, where {@link #reportDeposit}, {@link #restate} and {@link #endReconciliation} are for the
     * list of one custodian, which may be a former one.
     */
    public FundingDesk forCustodian(final int participantId)
    {
        AdminChecks.check(participantId > 0, "participantId " + participantId + ": expected that of a custodian");

        return new FundingDesk(client, core, why, trader, participantId, assetVersion);
    }

    /** The same for staff's own list, of what it has paid by hand or declined. */
    public FundingDesk forStaff()
    {
        return new FundingDesk(client, core, why, trader, STAFF, assetVersion);
    }

    /**
     * The same calls, where {@link #reportDeposit}, {@link #complete} and {@link #restate} book a payment at its place
     * among the corporate actions. It is rejected as {@code NOT_RECONCILED} while an action before it is missing.
     * Later splits convert it, and later dividends are paid or charged.
     *
     * @param version {@link FundedAsset#assetVersion()} when the payment was made; 0 for not given.
     */
    public FundingDesk atAssetVersion(final int version)
    {
        AdminChecks.check(version >= 0, "assetVersion " + version + ": expected 1 or more, or 0 for none");

        return new FundingDesk(client, core, why, trader, custodianId, version);
    }

    /**
     * Finds the asset that has a symbol, or else the one that had it before a rename. If several had it, that takes
     * {@link #atAssetVersion}. It fails with {@link UnknownSymbolException} where it finds none.
     */
    public CompletableFuture<Resolved> resolve(final String symbol)
    {
        return core.ask(Queries.assets()).thenCompose((assets) -> assets.stream()
            .filter((each) -> each.symbol().equals(symbol)).findAny()
            .map((asset) -> CompletableFuture.completedFuture(new Resolved(asset, this)))
            .orElseGet(() -> resolveFormer(symbol, assets)));
    }

    /** The same, but it passes over an asset that has taken the symbol since. */
    public CompletableFuture<Resolved> resolveFormer(final String symbol)
    {
        return core.ask(Queries.assets()).thenCompose((assets) -> resolveFormer(symbol, assets));
    }

    private CompletableFuture<Resolved> resolveFormer(final String symbol, final List<Asset> assets)
    {
        return core.ask(Queries.corporateActions(0))
            .thenApply((log) -> FormerSymbol.find(symbol, assetVersion, assets, log))
            .thenApply((former) -> new Resolved(
            former.asset(), new FundingDesk(client, core, why, trader, custodianId, former.assetVersion())));
    }

    // It waits for the venue only where this client does not know the symbol.
    private Resolved resolveNow(final String symbol)
    {
        final Asset known = core.cache().asset(AdminChecks.symbol(symbol));
        try
        {
            return known != null ? new Resolved(known, this) : core.await(resolve(symbol));
        }
        catch (final GavelException e)
        {
            throw e.getCause() instanceof UnknownSymbolException unknown ? unknown : e;
        }
    }

    /**
     * An operator gives an asset a custodian and terms, or changes them. From behaviour 23 on, terms that name a
     * custodian also turn two-person control on. They are rejected as INVALID_FUNDING_TERMS unless three operators
     * have logons of their own, and a venue with shards has its couriers' logon.
     */
    public CommandFuture<AdminReport> setTerms(final FundingTerms terms)
    {
        return setTerms(terms, Feature.CONTROLLED_CUSTODY.isIn(core.behaviourVersion()));
    }

    /** The same without turning two-person control on. While it is off, one operator can pay out alone. */
    public CommandFuture<AdminReport> setTermsAlone(final FundingTerms terms)
    {
        return setTerms(terms, false);
    }

    private CommandFuture<AdminReport> setTerms(final FundingTerms terms, final boolean beginsControl)
    {
        final Asset asset = core.asset(terms.asset());
        AdminChecks.check(terms.minimum() != null && terms.fee() != null, "the minimum or the fee is missing");

        return client.submit(core.about(asset, message(new SetFundingTermsEncoder())).assetId(asset.assetId())
            .custodianId(terms.custodianId()).minimumMinor(limitMinor(terms.minimum(), asset, "minimum"))
            .feeMinor(limitMinor(terms.fee(), asset, "fee"))
            .dayLimitMinor(limitMinor(terms.dayLimit(), asset, "daily limit"))
            .approvalAboveMinor(limitMinor(terms.approvalAbove(), asset, "threshold of approval"))
            .custodianDayLimitMinor(limitMinor(terms.custodianDayLimit(), asset, "custodian's daily amount"))
            .destinationWaitNs(
            AdminChecks.nanosOrZero(terms.destinationWait(), Duration.ofNanos(1), WAIT_MAX, "waiting time"))
            .beginsControl((short)(beginsControl ? 1 : 0)).why(why), null);
    }

    private static long limitMinor(final BigDecimal amount, final Asset asset, final String what)
    {
        AdminChecks.check(amount == null || amount.signum() >= 0, "the " + what + " must not be below zero");

        return amount == null ? -1 : asset.toMinor(amount, what);
    }

    /** The assets that have funding terms; for everybody. */
    public CompletableFuture<List<FundedAsset>> assets()
    {
        return client.ask(FundingQueries.assets());
    }

    /**
     * A trader registers where he may withdraw to, once the asset's waiting time is over. It is safe to repeat.
     *
     * @param address stays in the venue's log for good. For a bank account, give the custodian's token for it.
     * @param keyId   of one of the trader's API keys that has the right to withdraw.
     */
    public CommandFuture<AdminReport> addDestination(
        final String asset, final String address, final String tag, final String keyId)
    {
        final Asset of = core.asset(asset);
        return client.submit(core.about(of, message(new AddDestinationEncoder())).assetId(of.assetId())
            .address(address(address)).tag(tag(tag)).keyId(AdminChecks.name("keyId", keyId)).why(why), null);
    }

    /** A trader removes his own destination, or staff anybody's. The custodian can't take a withdrawal to it then. */
    public CommandFuture<AdminReport> removeDestination(
        final int participantId, final String asset, final String address, final String tag)
    {
        final Asset of = core.asset(asset);
        return client.submit(core.about(of, message(new RemoveDestinationEncoder())).participantId(participantId)
            .assetId(of.assetId()).address(address(address)).tag(tag(tag)).why(why), null);
    }

    /** A trader's own destinations, or anybody's for staff; oldest first. */
    public CompletableFuture<List<Destination>> destinations(final int participantId)
    {
        return client.ask(FundingQueries.destinations(participantId));
    }

    /**
     * A trader asks for a withdrawal, which holds its amount and its fee.
     *
     * @param keyId of one of the trader's API keys that has the right to withdraw.
     */
    public CommandFuture<AdminReport> withdraw(final Withdrawal withdrawal, final String keyId)
    {
        return withdraw(withdrawal, keyId, false);
    }

    /** The same, but the fee comes out of the amount, and the destination gets the rest. */
    public CommandFuture<AdminReport> withdrawIncludingFee(final Withdrawal withdrawal, final String keyId)
    {
        return withdraw(withdrawal, keyId, true);
    }

    private CommandFuture<AdminReport> withdraw(
        final Withdrawal withdrawal, final String keyId, final boolean isFeeIncluded)
    {
        AdminChecks.account(withdrawal.accountId());
        final Asset asset = core.asset(withdrawal.asset());

        return client.submit(core.about(asset, message(new RequestWithdrawalEncoder()))
            .accountId(withdrawal.accountId()).amountMinor(AdminChecks.amountMinor(withdrawal.amount(), asset))
            .assetId(asset.assetId()).address(address(withdrawal.address())).tag(tag(withdrawal.tag()))
            .clientId(clientId(withdrawal.clientId())).keyId(AdminChecks.name("keyId", keyId))
            .feeIncluded((short)(isFeeIncluded ? 1 : 0)).why(why), null);
    }

    /** A trader cancels a withdrawal that the custodian has not taken. */
    public CommandFuture<AdminReport> cancel(final long paymentId)
    {
        return client.submit(message(new CancelWithdrawalEncoder()).paymentId(paymentId).why(why), null);
    }

    /** Staff lets the custodian take a withdrawal that awaits approval. */
    public CommandFuture<AdminReport> approve(final long paymentId)
    {
        return decide(paymentId, true);
    }

    /** Staff ends a withdrawal that the custodian has not taken, and releases its hold. */
    public CommandFuture<AdminReport> decline(final long paymentId)
    {
        return decide(paymentId, false);
    }

    private CommandFuture<AdminReport> decide(final long paymentId, final boolean isApproved)
    {
        return client.submit(
            message(new DecideWithdrawalEncoder()).paymentId(paymentId).approved(flag(isApproved)).why(why), null);
    }

    /**
     * The custodian reports a deposit. It is safe to repeat for good, and in any order, because a deposit never goes
     * back to an earlier status. On a venue with shards, a reversal needs a client of all shards. It is rejected with
     * {@code SHARD_NOT_READY} while money that it may need is out of reach: send it again later.
     *
     * @param reference names it among the custodian's deposits of the asset: 1 to 96 printable ASCII characters
     *                  without spaces.
     * @param asset     its symbol, which may be {@linkplain #resolve a former one}.
     * @param status    PENDING, CREDITED or REVERSED.
     */
    public CommandFuture<AdminReport> reportDeposit(final String reference, final long accountId, final String asset,
        final BigDecimal amount, final PaymentStatus status)
    {
        AdminChecks.account(accountId);
        AdminChecks.check(status != null, "the status is missing");
        final Resolved meant = resolveNow(asset);
        final Asset of = meant.asset;

        return client.submit(core.about(of, message(new ReportDepositEncoder())).accountId(accountId)
            .amountMinor(AdminChecks.amountMinor(amount, of)).assetId(of.assetId()).status(status)
            .reference(reference(reference, 1)).trader(trader).custodianId(custodianId)
            .assetVersion(meant.desk.assetVersion).why(why), null);
    }

    /**
     * The custodian takes a withdrawal, which the trader then can't cancel. It may pay only after this was accepted.
     * A repeat is accepted until the withdrawal has ended, unless the trader has a debt.
     */
    public CommandFuture<AdminReport> take(final long paymentId)
    {
        return report(paymentId, PaymentStatus.TAKEN, "");
    }

    /** The custodian has paid a withdrawal that it took, and gives its own reference. */
    public CommandFuture<AdminReport> complete(final long paymentId, final String reference)
    {
        return report(paymentId, PaymentStatus.COMPLETED, reference(reference, 1));
    }

    /** The custodian will never pay a withdrawal, so its hold is released. The reference may be empty. */
    public CommandFuture<AdminReport> fail(final long paymentId, final String reference)
    {
        return report(paymentId, PaymentStatus.FAILED, reference(reference, 0));
    }

    private CommandFuture<AdminReport> report(final long paymentId, final PaymentStatus status, final String reference)
    {
        return client.submit(message(new ReportWithdrawalEncoder()).paymentId(paymentId).status(status)
            .reference(reference).assetVersion(assetVersion).why(why), null);
    }

    /**
     * After a restore, the custodian tells the venue of a withdrawal that it has taken. It reports its deposits again
     * first, as an account that lacks the money gets a debt.
     *
     * @param withdrawal as the venue gave it before the restore.
     * @param status     TAKEN, COMPLETED or FAILED, as the custodian's own list has it. Staff's may have DECLINED.
     * @param reference  which COMPLETED needs; else it may be empty.
     */
    public CommandFuture<AdminReport> restate(
        final Payment withdrawal, final PaymentStatus status, final String reference)
    {
        AdminChecks.check(status != null, "the status is missing");
        // A version counts under the symbol that the asset had at the time.
        final Resolved meant =
            assetVersion == 0 ? new Resolved(withdrawal.asset(), this) : resolveNow(withdrawal.asset().symbol());
        final Asset asset = meant.asset;

        return client.submit(core.about(assetVersion == 0 ? null : asset, message(new RestateWithdrawalEncoder()))
            .paymentId(withdrawal.paymentId()).accountId(withdrawal.accountId())
            .amountMinor(AdminChecks.amountMinor(withdrawal.amount(), asset))
            .feeMinor(limitMinor(withdrawal.fee(), asset, "fee")).assetId(asset.assetId())
            .address(address(withdrawal.address())).tag(tag(withdrawal.tag())).clientId(clientId(withdrawal.clientId()))
            .status(status).reference(reference(reference, status == PaymentStatus.COMPLETED ? 1 : 0)).trader(trader)
            .custodianId(custodianId).assetVersion(meant.desk.assetVersion).why(why), null);
    }

    /**
     * The custodian has restated all withdrawals of an asset. They go on once {@link #forStaff() staff} has said so
     * too. An operator who names nobody ends the wait for everybody.
     *
     * @param epoch {@link FundedAsset#unreconciledEpoch()}, as it was before the first was restated.
     */
    public CommandFuture<AdminReport> endReconciliation(final String asset, final int epoch)
    {
        final Asset of = core.asset(asset);
        return client.submit(core.about(of, message(new EndReconciliationEncoder())).assetId(of.assetId()).epoch(epoch)
            .custodianId(custodianId).why(why), null);
    }

    /**
     * An operator says where a payment belongs among the corporate actions, and the venue corrects shares and
     * dividends. It is safe to repeat.
     *
     * @param asset          today's symbol of its asset, or of another that has had the same symbol.
     * @param beforeActionId the asset's first action after the payment; 0 for none so far.
     */
    public CommandFuture<AdminReport> place(final long paymentId, final String asset, final long beforeActionId)
    {
        final Asset of = core.asset(asset);
        return client.submit(core.about(of, message(new PlacePaymentEncoder())).paymentId(paymentId)
            .beforeActionId(beforeActionId).assetId(of.assetId()).why(why), null);
    }

    /** A page of the payments that staff has to {@link #place} before an asset's wait can end. */
    public CompletableFuture<PaymentPage> unplaced(final String asset, final long cursor)
    {
        return page(PaymentView.UNPLACED, 0, null, AdminChecks.symbol(asset), cursor);
    }

    /** One payment. It fails with {@code UNKNOWN_PAYMENT} where the asker has none of this id. */
    public CompletableFuture<Payment> payment(final long paymentId)
    {
        return client.ask(FundingQueries.payment(PaymentView.BY_ID, paymentId, 0, ""));
    }

    /** The same for the deposit of an asset that has a reference. */
    public CompletableFuture<Payment> deposit(final String asset, final String reference)
    {
        return client.ask(
            FundingQueries.payment(PaymentView.BY_REFERENCE, 0, core.asset(asset).assetId(), reference(reference, 1)));
    }

    /**
     * Lists that also have the payments that the venue has forgotten, or else say that they lack some.
     *
     * @param archive null for none.
     */
    public PaymentLists lists(final PaymentArchive archive)
    {
        return new PaymentLists(client, core, archive);
    }

    /**
     * A page of a trader's payments, newest first. It leaves forgotten ones out, and logs that: see {@link #lists}.
     *
     * @param kind   null for both.
     * @param asset  null for all.
     * @param cursor 0 for the first page.
     */
    public CompletableFuture<PaymentPage> history(
        final int participantId, final PaymentKind kind, final String asset, final long cursor)
    {
        return page(PaymentView.OF_TRADER, participantId, kind, asset, cursor);
    }

    /**
     * For the custodian and staff: a page of the payments that have changed since a cursor, each as it stands now.
     * The arguments are those of {@link #history}, and it leaves forgotten ones out too.
     */
    public CompletableFuture<PaymentPage> changes(final PaymentKind kind, final String asset, final long cursor)
    {
        return page(PaymentView.CHANGED, 0, kind, asset, cursor);
    }

    /** For the custodian and staff: a page of the payments that have not ended, oldest first. */
    public CompletableFuture<PaymentPage> open(final PaymentKind kind, final String asset, final long cursor)
    {
        return page(PaymentView.OPEN, 0, kind, asset, cursor);
    }

    private CompletableFuture<PaymentPage> page(
        final PaymentView view, final int participantId, final PaymentKind kind, final String asset, final long cursor)
    {
        return client.ask(FundingQueries.listing(view, participantId, kind == null ? PaymentKind.NULL_VAL : kind,
            asset == null ? 0 : core.asset(asset).assetId(), cursor)).thenApply(FundingDesk::warnOfGap);
    }

    private static PaymentPage warnOfGap(final PaymentListing listing)
    {
        if (!listing.isComplete())
        {
            System.getLogger(GavelClient.class.getName())
                .log(System.Logger.Level.WARNING, listing.gap() + " Use funding().lists(archive).");
        }

        return listing.page();
    }

    private static String address(final String address)
    {
        return AdminChecks.text("address", address, 1, AddDestinationEncoder.addressLength());
    }

    private static String tag(final String tag)
    {
        return AdminChecks.text("tag", tag, 0, AddDestinationEncoder.tagLength());
    }

    private static String clientId(final String clientId)
    {
        return AdminChecks.text("clientId", clientId, 1, RequestWithdrawalEncoder.clientIdLength());
    }

    private static String reference(final String reference, final int lengthMin)
    {
        return AdminChecks.text("reference", reference, lengthMin, ReportDepositEncoder.referenceLength());
    }
}
